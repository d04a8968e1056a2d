#include "lab/analysis/caveats.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "lab/analysis/fault_effects.hpp"
#include "lab/analysis/load_caveats.hpp"
#include "lab/analysis/longer_run.hpp"
#include "lab/analysis/near_misses.hpp"
#include "lab/analysis/outage.hpp"
#include "lab/analysis/programs.hpp"
#include "lab/analysis/progress.hpp"
#include "lab/analysis/unused_parts.hpp"
#include "lab/input/json_text.hpp"
#include "lab/input/units.hpp"
#include "lab/scenario/format/choice_streams.hpp"
#include "lab/scenario/format/settings.hpp"
#include "lab/scenario/format/warnings.hpp"
#include "lab/scenario/format/workload.hpp"
#include "lab/scenario/unused_choices.hpp"
#include "sim/check/conclusion.hpp"
#include "sim/check/words.hpp"

namespace lockstep::analysis {
namespace {

class CaveatFinder {
 public:
  CaveatFinder(const Scenario& scenario, const Expectations& expect, const Run& run)
      : scenario_(scenario), expect_(expect), run_(run) {}

  void add_unfinished(const Observations& observed) {
    const bool nobody_tried = !observed.has(Observation::attempt) && run_.counters.events > 0 && uses_lock(scenario_);
    if (observed.lacks_grant() || nobody_tried)
      add(CaveatKind::no_grant, "", std::string(no_grant));
    else
      add_unserved_clients();
    add_hanging_releases();
    add_faults();
  }

  void add_unexercised(const Verdict& verdict) {
    for (const Check check : expect_.never)
      for (const CheckVerdict& one : verdict.checks)
        if (one.check == check && one.status == CheckStatus::not_exercised)
          add(CaveatKind::not_exercised, std::string(name_of(check)),
              fmt::format("never {} was not exercised ({})", name_of(check), one.reason));
  }

  void add_unused_choices() {
    for (const std::string& sentence : unknown_stream_warnings(scenario_))
      add(CaveatKind::unused_choices, "", sentence);
    if (const auto sentence = unused_choices_warning(scenario_, run_)) add(CaveatKind::unused_choices, "", *sentence);
  }

  void add_near_misses() {
    if (harm_of(run_.violations) == Harm::data) return;
    const std::vector<NearMiss> all = near_misses(run_);
    for (const CaveatKind kind : near_miss_kinds) {
      std::vector<NearMiss> alike = all;
      std::erase_if(alike, [kind](const NearMiss& one) { return one.kind != kind; });
      add_groups(kind, alike, [](const std::vector<NearMiss>& group) { return group.front().text; });
    }
  }

  void add_missed_violations(std::uint64_t events_max) try {
    constexpr std::uint64_t repeated_length = 10;  // twice and eight times the run, if it is busy throughout
    const auto says_so = [](const Caveat& one) { return one.kind == CaveatKind::ends_too_soon; };
    if (harm_of(run_.violations) == Harm::data || run_.counters.events > events_max / repeated_length ||
        std::any_of(found_.begin(), found_.end(), says_so))
      return;
    // No duration lets a holder finish whose program never releases.
    const std::span<const Holding> holds = run_.history.beliefs();
    if (std::none_of(holds.begin(), holds.end(), [this](const Holding& one) {
          return one.end == run_.trace.end() && planned_hold(scenario_, run_.trace.name_of(one.client),
                                                             run_.trace.name_of(one.resource)) < Duration::max();
        }))
      return;
    if (const LongerRun longer = run_until_holders_finish(scenario_, run_); longer.missed.any())
      add(CaveatKind::ends_too_soon, "",
          fmt::format("the run ends before a holder has finished, and misses what a duration of {} shows: {}",
                      format_duration(longer.duration), check_titles(longer.missed)));
  } catch (const RunError&) {
    return;  // an error of a user's lock after the end is none of this run
  }

  void add_effects(const std::vector<FaultEffect>& effects) {
    Faults idle, untested;
    for (std::size_t i = 0; i < effects.size(); ++i) {
      if (effects[i] == FaultEffect::late) {
        add(CaveatKind::late_fault, scenario_.faults[i].name,
            fmt::format("fault {} began only after the clients were done", i + 1));
        mark_untested(found_.back(), scenario_.faults[i], scenario_);
      }
      if (effects[i] == FaultEffect::none) idle.push_back(i);
      if (effects[i] == FaultEffect::untested) untested.push_back(i);
    }
    add_groups(CaveatKind::idle_fault, idle, [this](const Faults& group) {
      return fault_words(group) + " changed nothing: the run is the same without " +
             (group.size() == 1 ? "it. Check its time and target" : "any one of them");
    });
    add_groups(CaveatKind::untested_fault, untested, [this](const Faults& group) {
      return fault_words(group) + " may have changed nothing: the run is too long to repeat it for so many faults";
    });
  }

  std::vector<Caveat> take() { return std::move(found_); }

 private:
  using Attempts = std::vector<const Acquisition*>;
  using Faults = std::vector<std::size_t>;

  std::string_view subject_of(const Acquisition* attempt) const { return run_.trace.name_of(attempt->client); }
  std::string_view subject_of(std::size_t fault) const { return scenario_.faults[fault].name; }
  static std::string_view subject_of(const NearMiss& miss) { return miss.subject; }

  /// Locks that are drawn count as one.
  Resource lock_of(Resource lock) const { return draws_locks_ ? Resource() : lock; }

  void add(CaveatKind kind, const std::string& subject, std::string text) {
    found_.push_back(caveat_about(expect_, kind, subject, std::move(text)));
  }

  /// One caveat for the items that are not declared, and one for those that are, so that neither hides the other.
  template <class Item, class Words>
  void add_groups(CaveatKind kind, const std::vector<Item>& items, const Words& words) {
    for (const bool is_intended : {false, true}) {
      std::vector<Item> group;
      std::set<std::string> subjects;
      for (const Item& item : items) {
        if (is_declared(expect_, kind, subject_of(item)) != is_intended) continue;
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

  /// Any end interrupts clients that loop. That hides nothing if each has had the lock before, and its wait is not much
  /// longer than the run's other waits and critical sections.
  bool are_ordinary(const Attempts& waiting) const {
    std::set<std::string_view> looping;
    for (const ClientSpec& client : scenario_.clients)
      if (has_step(client.does, StepKind::loop)) looping.insert(client.name);
    std::set<std::pair<ProcessId, Resource>> served;
    Duration longest{0};
    for (const Acquisition& one : run_.history.acquisitions()) {
      if (!one.granted) continue;
      served.emplace(one.client, lock_of(one.resource));
      longest = std::max(longest, (one.released ? one.released : one.granted).at - one.started.at);
    }
    return std::all_of(waiting.begin(), waiting.end(), [&](const Acquisition* one) {
      return looping.contains(subject_of(one)) && served.contains({one->client, lock_of(one->resource)}) &&
             run_.trace.end() - one->started.at <= 2 * longest;
    });
  }

  void add_unserved_clients() {
    std::set<std::pair<ProcessId, Resource>> only_refused;
    for (const Acquisition& one : run_.history.acquisitions())
      if (one.refused) only_refused.emplace(one.client, lock_of(one.resource));
    for (const Holding& hold : run_.history.beliefs()) only_refused.erase({hold.client, lock_of(hold.resource)});
    Attempts waiting, refused;
    for (const Acquisition* one : unserved_attempts(scenario_, run_)) {
      if (only_refused.contains({one->client, lock_of(one->resource)}))
        refused.push_back(one);
      else if (!one->refused)
        waiting.push_back(one);
    }
    const std::size_t first = found_.size();
    add_groups(CaveatKind::still_waiting, waiting,
               [this](const Attempts& group) { return unserved_words(group, true); });
    if (!waiting.empty() && are_ordinary(waiting))
      for (Caveat& caveat : std::span(found_).subspan(first)) caveat.is_intended = true;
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

  std::string fault_words(const Faults& group) const {
    return fmt::format("fault {} ({}){}", group[0] + 1, fault_texts(scenario_).at(group[0]),
                       group.size() == 1 ? "" : fmt::format(" and {} more", group.size() - 1));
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
    add_groups(CaveatKind::unfired_fault, unfired,
               [this](const Faults& group) { return fault_words(group) + " never fired"; });
    const auto undeclared = std::find_if(unfired.begin(), unfired.end(), [this](std::size_t fault) {
      return !is_declared(expect_, CaveatKind::unfired_fault, subject_of(fault));
    });
    for (Caveat& caveat : found_)
      if (caveat.kind == CaveatKind::unfired_fault && !caveat.is_intended)
        mark_untested(caveat, scenario_.faults[*undeclared], scenario_);
    add_groups(CaveatKind::held_message, holding, [this](const Faults& group) {
      const auto& ends = scenario_.faults[group[0]].groups;
      return fmt::format("a message from {} to {} is still held at the end", ends[0][0], ends[1][0]);
    });
  }

  const Scenario& scenario_;
  const Expectations& expect_;
  const Run& run_;
  const bool draws_locks_ = draws_locks(scenario_);
  std::vector<Caveat> found_;
};

}  // namespace

bool is_repeatable(const Scenario& scenario, const Run& run) {
  return run.trace.is_repeatable() && run.choices.empty() && run.counters.events > 0 &&
         run.fault_begins.size() == scenario.faults.size();
}

void mark_untested(Caveat& caveat, const FaultSpec& fault, const Scenario& scenario) {
  const bool is_late = caveat.kind == CaveatKind::late_fault;
  caveat.voids_pass = !is_late || fault.kind != FaultKind::restart;  // it only ends another fault
  caveat.remedy = fault.rate || fault.probability < 1 ? "Make it more likely, or test many seeds with \"probability\""
                  : is_late                           ? "Move it to a time when a client is at work"
                  : fault.at && fault.at->smallest() >= scenario.duration ? "Move it, or use a longer duration"
                  : fault.when                                            ? "Make its \"when\" an event that occurs"
                                                                          : "Give it a time at which its target exists";
}

bool is_declared(const Expectations& expect, CaveatKind kind, std::string_view subject) {
  return std::any_of(expect.caveats.begin(), expect.caveats.end(), [&](const IntendedCaveat& one) {
    return one.kind == kind && (one.subject.empty() || one.subject == subject);
  });
}

bool expects_outage(const Expectations& expect, const std::set<std::string>& clients) {
  // Only by name: a file with clients that work for ever declares "still_waiting" for their ordinary waits.
  const auto is_named = [&expect](const std::string& client) {
    return std::any_of(expect.caveats.begin(), expect.caveats.end(), [&client](const IntendedCaveat& one) {
      return one.subject == client && (one.kind == CaveatKind::still_waiting || one.kind == CaveatKind::never_acquired);
    });
  };
  return is_declared(expect, CaveatKind::outage) || is_declared(expect, CaveatKind::no_grant) ||
         std::count(expect.sometimes.begin(), expect.sometimes.end(), Check::stuck_lock) > 0 ||
         std::count(expect.sometimes.begin(), expect.sometimes.end(), Check::deadlock) > 0 ||
         std::count(expect.sometimes.begin(), expect.sometimes.end(), Check::never_ran) > 0 ||
         std::all_of(clients.begin(), clients.end(), is_named);
}

Caveat caveat_about(const Expectations& expect, CaveatKind kind, const std::string& subject, std::string text) {
  if (text.ends_with('.')) text.pop_back();
  Caveat caveat{.kind = kind, .text = std::move(text), .is_intended = is_declared(expect, kind, subject)};
  if (!subject.empty()) caveat.subjects = {subject};
  return caveat;
}

std::vector<Caveat> unfinished_in(const Scenario& scenario, const Run& run, const Observations& observed) {
  CaveatFinder finder(scenario, scenario.expect, run);
  finder.add_unfinished(observed);
  return finder.take();
}

std::vector<Caveat> caveats_of_setup(const Scenario& scenario, const Expectations& expect, const PartUse& use) {
  std::vector<Caveat> caveats;
  for (const OptionWarning& one : option_warnings(scenario))
    caveats.push_back(caveat_about(expect, CaveatKind::ineffective_setting, one.option, one.sentence));
  for (const UnusedPart& part : unused_parts(scenario, use))
    caveats.emplace_back(caveat_about(expect, CaveatKind::unused_part, part.subject, part.text())).finding =
        part.finding;
  return caveats;
}

std::vector<Caveat> caveats_of(const Scenario& scenario, const Run& run, const Verdict& verdict,
                               std::uint64_t events_max) {
  if (run.trace.scenario_role() == ScenarioRole::none) return {};
  const bool repeats = is_repeatable(scenario, run);
  std::vector<Caveat> all;
  if (const auto outage = repeats ? final_outage(scenario, run, events_max) : std::nullopt)
    all.push_back({.kind = CaveatKind::outage,
                   .text = outage->text,
                   .is_intended = expects_outage(scenario.expect, outage->clients),
                   .duration_needed = outage->duration_needed});
  for (Caveat& one : caveats_of_setup(scenario, scenario.expect, repeats ? use_of_parts(run) : PartUse()))
    all.push_back(std::move(one));
  if (repeats)
    for (Caveat& one : caveats_of_load(scenario, run)) all.push_back(std::move(one));
  CaveatFinder finder(scenario, scenario.expect, run);
  finder.add_unfinished(Observations(run));
  finder.add_unexercised(verdict);
  finder.add_unused_choices();
  constexpr std::uint64_t fault_events_max = 500'000;  // so that hundreds of faults take tenths of a second
  if (repeats) finder.add_effects(fault_effects(scenario, run, std::min(events_max, fault_events_max)));
  finder.add_near_misses();
  if (repeats) finder.add_missed_violations(events_max);
  for (Caveat& one : finder.take()) all.push_back(std::move(one));
  return all;
}

CaveatEvidence evidence_of(const Scenario& scenario, const Run& run, std::uint64_t replication,
                           const CaveatEvidence& earlier) {
  CaveatEvidence evidence{.fault_runs = 1,
                          .faults = fault_effects(scenario, run, caveat_events_max, earlier.faults),
                          .runs = 1,
                          .use = use_of_parts(run)};
  if (const auto outage = final_outage(scenario, run, caveat_events_max))
    evidence.outages = {CaveatKind::outage, outage->clients, 1, replication, outage->text, outage->duration_needed};
  if (replication == 0) evidence.queue_grows = queue_grows_in_longer_run(scenario, run);
  if (earlier.runs > 0 && earlier.common.empty()) return evidence;

  const auto has = [](const CaveatEvidence& in, CaveatKind kind) {
    return std::any_of(in.common.begin(), in.common.end(),
                       [kind](const CountedCaveat& one) { return one.kind == kind; });
  };
  const Expectations nothing_declared;
  CaveatFinder finder(scenario, nothing_declared, run);
  finder.add_unfinished(Observations(run));
  finder.add_unused_choices();
  finder.add_near_misses();
  if (earlier.runs == 0 || has(earlier, CaveatKind::ends_too_soon)) finder.add_missed_violations(caveat_events_max);
  for (Caveat& one : finder.take()) {
    // A tally knows these two of all its runs.
    if (one.kind == CaveatKind::no_grant || one.kind == CaveatKind::unfired_fault) continue;
    if (one.is_intended || has(evidence, one.kind)) continue;
    evidence.common.push_back(
        {one.kind, {one.subjects.begin(), one.subjects.end()}, 1, replication, std::move(one.text)});
  }
  // Runs that have the same kinds then have them in the same order, so that the order of merging does not matter.
  std::sort(evidence.common.begin(), evidence.common.end(),
            [](const auto& a, const auto& b) { return a.kind < b.kind; });
  return evidence;
}

bool needs_warning(const Caveat& caveat) {
  using enum CaveatKind;
  constexpr std::array in_verdict = {not_exercised,  unfired_fault,   no_grant,    still_waiting,
                                     never_acquired, hanging_release, held_message};
  // An outage that is expected is the scenario's point.
  return std::count(in_verdict.begin(), in_verdict.end(), caveat.kind) == 0 &&
         !(caveat.kind == outage && caveat.is_intended);
}

const Caveat* opening_caveat(const std::vector<Caveat>& caveats, const Verdict& verdict) {
  for (const Caveat& one : caveats)
    if (one.kind == CaveatKind::ends_too_soon && one.duration_needed > 0s && !one.is_intended) return &one;
  for (const Check check : verdict.with(CheckStatus::violated))
    if (is_about_data(check) || check == Check::mutual_exclusion) return nullptr;
  for (const Caveat& one : caveats)
    if (one.duration_needed > 0s && !one.is_intended) return &one;
  return nullptr;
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
