#include "sim/analysis/caveats.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "sim/analysis/activity.hpp"
#include "sim/analysis/near_misses.hpp"
#include "sim/analysis/progress.hpp"
#include "sim/check/conclusion.hpp"
#include "sim/check/words.hpp"
#include "sim/input/json_text.hpp"
#include "sim/scenario/format/choice_streams.hpp"
#include "sim/scenario/format/settings.hpp"
#include "sim/scenario/format/warnings.hpp"
#include "sim/scenario/unused_choices.hpp"

namespace lockstep::analysis {
namespace {

bool is_declared(const Scenario& scenario, CaveatKind kind, std::string_view subject) {
  return std::any_of(scenario.expect.caveats.begin(), scenario.expect.caveats.end(), [&](const IntendedCaveat& one) {
    return one.kind == kind && (one.subject.empty() || one.subject == subject);
  });
}

class CaveatFinder {
 public:
  CaveatFinder(const Scenario& scenario, const Run& run) : scenario_(scenario), run_(run) {}

  void add_unfinished(const Observations& observed) {
    if (observed.lacks_grant())
      add(CaveatKind::no_grant, "", std::string(no_grant));
    else
      add_unserved_clients();
    add_hanging_releases();
    add_faults();
  }

  void add_unexercised(const Verdict& verdict) {
    for (const Check check : scenario_.expect.never)
      for (const CheckVerdict& one : verdict.checks)
        if (one.check == check && one.status == CheckStatus::not_exercised)
          add(CaveatKind::not_exercised, std::string(name_of(check)),
              fmt::format("never {} was not exercised ({})", name_of(check), one.reason));
  }

  void add_warnings() {
    for (const OptionWarning& one : option_warnings(scenario_))
      add(CaveatKind::ineffective_setting, one.option, one.sentence);
    for (const std::string& sentence : unknown_stream_warnings(scenario_))
      add(CaveatKind::unused_choices, "", sentence);
    if (const auto sentence = unused_choices_warning(scenario_, run_)) add(CaveatKind::unused_choices, "", *sentence);
    const TrueTime done = run_.violations.empty() ? end_of_activity(run_) : TrueTime::max();
    for (std::size_t i = 0; i < std::min(scenario_.faults.size(), run_.fault_begins.size()); ++i)
      if (run_.fault_begins[i] > done && run_.fault_begins[i] != TrueTime::max())
        add(CaveatKind::late_fault, scenario_.faults[i].name,
            fmt::format("fault {} began only after the clients were done", i + 1));
    if (harm_of(run_.violations) == Harm::data) return;
    const std::vector<NearMiss> all = near_misses(run_);
    for (const CaveatKind kind : near_miss_kinds) {
      std::vector<NearMiss> alike = all;
      std::erase_if(alike, [kind](const NearMiss& one) { return one.kind != kind; });
      add_groups(kind, alike, [](const std::vector<NearMiss>& group) { return group.front().text; });
    }
  }

  std::vector<Caveat> take() { return std::move(found_); }

 private:
  using Attempts = std::vector<const Acquisition*>;
  using Faults = std::vector<std::size_t>;

  std::string_view subject_of(const Acquisition* attempt) const { return run_.trace.name_of(attempt->client); }
  std::string_view subject_of(std::size_t fault) const { return scenario_.faults[fault].name; }
  static std::string_view subject_of(const NearMiss& miss) { return miss.subject; }

  void add(CaveatKind kind, const std::string& subject, std::string text) {
    if (text.ends_with('.')) text.pop_back();
    found_.push_back(caveat_about(scenario_, kind, subject, std::move(text)));
  }

  /// One caveat for the items that are not declared, and one for those that are, so that neither hides the other.
  template <class Item, class Words>
  void add_groups(CaveatKind kind, const std::vector<Item>& items, const Words& words) {
    for (const bool is_intended : {false, true}) {
      std::vector<Item> group;
      std::set<std::string> subjects;
      for (const Item& item : items) {
        if (is_declared(scenario_, kind, subject_of(item)) != is_intended) continue;
        group.push_back(item);
        if (!subject_of(item).empty()) subjects.emplace(subject_of(item));
      }
      if (!group.empty()) found_.push_back({kind, {subjects.begin(), subjects.end()}, words(group), is_intended});
    }
  }

  std::string unserved_words(const Attempts& group, bool is_waiting) const {
    const Acquisition& longest = *group.front();
    std::set<ProcessId> clients;
    bool is_one_lock = true;
    for (const Acquisition* one : group) {
      is_one_lock &= one->resource == longest.resource;
      clients.insert(one->client);
    }
    const std::string names = names_of(run_.trace, std::vector(clients.begin(), clients.end()));
    const std::string lock = is_one_lock ? quoted(run_.trace, longest.resource) : "a lock";
    if (!is_waiting) return fmt::format("{} never acquired {}", names, lock);
    const bool is_one = clients.size() == 1;
    return fmt::format("{} {} still waiting for {} at the end, after {}{}", names, is_one ? "is" : "are", lock,
                       is_one ? "" : "up to ", words_of(longest.wait_ended.at - longest.started.at));
  }

  void add_unserved_clients() {
    std::set<std::pair<ProcessId, Resource>> only_refused;
    for (const Acquisition& one : run_.history.acquisitions())
      if (one.refused) only_refused.emplace(one.client, one.resource);
    for (const Holding& hold : run_.history.beliefs()) only_refused.erase({hold.client, hold.resource});
    Attempts waiting, refused;
    for (const Acquisition* one : unserved_attempts(scenario_, run_)) {
      if (only_refused.contains({one->client, one->resource}))
        refused.push_back(one);
      else if (!one->refused)
        waiting.push_back(one);
    }
    add_groups(CaveatKind::still_waiting, waiting,
               [this](const Attempts& group) { return unserved_words(group, true); });
    add_groups(CaveatKind::never_acquired, refused,
               [this](const Attempts& group) { return unserved_words(group, false); });
  }

  void add_hanging_releases() {
    Attempts hanging;
    for (const Acquisition& one : run_.history.acquisitions())
      if (one.release_started && !one.released && !one.crashed && run_.trace.end() - one.release_started.at > 1s)
        hanging.push_back(&one);
    add_groups(CaveatKind::hanging_release, hanging, [this](const Attempts& group) {
      return fmt::format("{}'s release of {} has not returned after {}", subject_of(group[0]),
                         quoted(run_.trace, group[0]->resource),
                         words_of(run_.trace.end() - group[0]->release_started.at));
    });
  }

  /// What a message would do is not known if a stall that waited for it holds it past the end.
  bool holds_its_message(const FaultSpec& fault, TrueTime begin) const {
    return fault.kind == FaultKind::stall && fault.when && fault.when->fact == FactKind::message_sent &&
           fault.after == Distribution() &&
           fault.groups == std::vector<std::vector<std::string>>{{fault.when->process}, {fault.when->peer}} &&
           (!fault.lasts || begin + fault.lasts->smallest() >= run_.trace.end());
  }

  void add_faults() {
    if (run_.fault_begins.size() != scenario_.faults.size()) return;
    Faults unfired, holding;
    for (std::size_t i = 0; i < scenario_.faults.size(); ++i) {
      if (run_.fault_begins[i] == TrueTime::max())
        unfired.push_back(i);
      else if (holds_its_message(scenario_.faults[i], run_.fault_begins[i]))
        holding.push_back(i);
    }
    add_groups(CaveatKind::unfired_fault, unfired, [this](const Faults& group) {
      return fmt::format("fault {} ({}){} never fired", group[0] + 1, fault_texts(scenario_).at(group[0]),
                         group.size() == 1 ? "" : fmt::format(" and {} more", group.size() - 1));
    });
    add_groups(CaveatKind::held_message, holding, [this](const Faults& group) {
      const auto& ends = scenario_.faults[group[0]].groups;
      return fmt::format("a message from {} to {} is still held at the end", ends[0][0], ends[1][0]);
    });
  }

  const Scenario& scenario_;
  const Run& run_;
  std::vector<Caveat> found_;
};

}  // namespace

Caveat caveat_about(const Scenario& scenario, CaveatKind kind, const std::string& subject, std::string text) {
  Caveat caveat{.kind = kind, .text = std::move(text), .is_intended = is_declared(scenario, kind, subject)};
  if (!subject.empty()) caveat.subjects = {subject};
  return caveat;
}

std::vector<Caveat> unfinished_in(const Scenario& scenario, const Run& run, const Observations& observed) {
  CaveatFinder finder(scenario, run);
  finder.add_unfinished(observed);
  return finder.take();
}

std::vector<Caveat> caveats_of(const Scenario& scenario, const Run& run, const Verdict& verdict) {
  if (run.test_failure) return {};
  CaveatFinder finder(scenario, run);
  finder.add_unfinished(Observations(run));
  finder.add_unexercised(verdict);
  finder.add_warnings();
  return finder.take();
}

std::string declarations_of(const Caveat& caveat) {
  constexpr std::size_t subjects_max = 4;
  if (caveat.subjects.empty() || caveat.subjects.size() > subjects_max)
    return compact_text(declaration_of({caveat.kind}));
  std::string text;
  for (const std::string& subject : caveat.subjects)
    text += (text.empty() ? "" : ", ") + compact_text(declaration_of({caveat.kind, subject}));
  return text;
}

}  // namespace lockstep::analysis
