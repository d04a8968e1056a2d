#include "lab/search/explore/margins.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "algorithms/user/user_locks.hpp"
#include "lab/search/explore/course.hpp"
#include "lab/search/explore/judging.hpp"
#include "lab/search/explore/retiming.hpp"
#include "lab/search/explore/trial.hpp"
#include "lab/search/shrink/edits.hpp"
#include "lab/search/tighten/replay.hpp"
#include "sim/check/conclusion.hpp"

namespace lockstep::explore {
namespace {

using tightening::Amount;
using tightening::BoundQuestion;
using tightening::Tightened;

constexpr std::uint64_t events_of_a_run_max = 30'000, events_of_a_search = 1'500'000;
constexpr std::size_t races_max = 12, failures_max = 200, tightened_max = 48, slow_clients_max = 2;
constexpr int closer_looks_max = 6;
/// Enough for a lock that tolerates a ratio of two between its clocks.
constexpr Amount crude_drift = 400'000;

bool is_drift_bound(const MenuItem& item) { return item.kind == FaultKind::drift && item.bound != unbounded; }
bool is_length_bound(const MenuItem& item) {
  return item.kind && item.magnitude == Magnitude::length && item.bound != unbounded;
}
Amount bound_of(const MenuItem& item) { return is_drift_bound(item) ? item.bound : item.bound / 1000; }

struct FailingRun {
  Scenario scenario;
  Check check;
};

/// Some of those with the same kinds of faults on the same processes, for each such set.
std::vector<FailingRun> sample_of(std::vector<FailingRun> all) {
  std::map<std::multiset<std::pair<FaultKind, std::vector<std::string>>>, std::vector<FailingRun>> groups;
  for (FailingRun& one : all) {
    std::multiset<std::pair<FaultKind, std::vector<std::string>>> faults;
    for (const FaultSpec& fault : one.scenario.faults)
      faults.emplace(fault.kind, fault.groups.empty() ? fault.processes : fault.groups.front());
    groups[faults].push_back(std::move(one));
  }
  std::vector<FailingRun> sample;
  for (auto& [faults, group] : groups) {
    const std::size_t count = std::min(group.size(), 1 + tightened_max / groups.size());
    for (std::size_t i = 0; i < count; ++i) sample.push_back(std::move(group[i * group.size() / count]));
  }
  return sample;
}

class MarginSearch {
 public:
  MarginSearch(const Scenario& base, const Run& plain, const Options& options, const std::function<bool()>& should_stop)
      : base_(base),
        options_(options),
        should_stop_(should_stop),
        runs_max_(std::clamp<std::uint64_t>(events_of_a_search / (plain.counters.events + 1), 200, 3000)),
        question_{.own_faults = base.faults.size()} {
    Retiming(base, plain, options.timing, options.menu).give_ranges(question_);
    for (const std::size_t i : check_numbers())
      checks_[i] = !is_liveness(static_cast<Check>(i)) && (options.checks.none() || options.checks[i]);
    if (const auto drift = std::find_if(options.menu.begin(), options.menu.end(), is_drift_bound);
        drift != options.menu.end())
      find_drifting(*drift, plain.trace);
  }

  /// The lowest value of the item's magnitude at which a run has failed.
  std::optional<Margin> margin_of(const MenuItem& item) {
    const bool is_drift = is_drift_bound(item);
    if (checks_.none() || (is_drift && question_.drifting.empty())) return std::nullopt;
    question_.length_of = is_drift ? std::nullopt : item.kind;
    const Amount bound = bound_of(item), crude = is_drift ? crude_drift : base_.duration / 2us;
    std::optional<Margin> best;
    for (const Amount value : {std::min(4 * bound, crude), crude})
      if (!best || best->least.value > bound) look_at(item, std::max(value, bound), best);
    // The plainest failure hides those that need a further fault.
    Amount looked = INT64_MAX;
    for (int i = 0; i < closer_looks_max && best && best->least.value > bound && best->least.value < looked; ++i) {
      looked = std::max(bound, best->least.value - best->least.value / 100 - 1);
      look_at(item, looked, best);
    }
    return best;
  }

 private:
  /// A clock whose rate the scenario sets keeps it.
  void find_drifting(const MenuItem& item, const Trace& plain) {
    std::set<ProcessId> set_by_scenario;
    for (const Fact& fact : plain.facts())
      if ((fact.kind == FactKind::monotonic_clock_set || fact.kind == FactKind::wall_clock_set) && fact.extra != 0)
        set_by_scenario.insert(fact.process);
    question_.drift = item.bound;
    for (std::uint32_t number = 1; number <= plain.processes().size(); ++number) {
      const ProcessId id(number);
      const std::string name(plain.name_of(id));
      if (plain.role_of(id) != Role::store && !set_by_scenario.contains(id) &&
          strikes_target({.processes = {name}}, item, base_))
        question_.drifting.insert(name);
    }
  }

  /// In each, one client is slow and all other clocks are fast.
  std::vector<Scenario> with_drift(Amount ppm) const {
    std::vector<std::vector<std::string>> slow_ones;
    for (const ClientSpec& client : base_.clients) {
      std::vector<std::string> tasks;  // which share a clock
      for (const ClientSpec& other : base_.clients)
        if (&other == &client || (!client.process.empty() && other.process == client.process))
          tasks.push_back(other.name);
      if (tasks.front() == client.name && question_.drifting.contains(client.name)) slow_ones.push_back(tasks);
      if (slow_ones.size() == slow_clients_max) break;
    }
    if (slow_ones.empty()) slow_ones.emplace_back();
    std::vector<Scenario> all;
    for (const std::vector<std::string>& slow : slow_ones) {
      std::vector<std::string> fast(question_.drifting.begin(), question_.drifting.end());
      for (const std::string& task : slow) std::erase(fast, task);
      tightening::set_drift(all.emplace_back(base_), base_.faults.size(), fast, slow, ppm);
    }
    return all;
  }

  /// With this value in place of the item's bound; one for each course and place of the faults.
  std::vector<FailingRun> failures_at(const MenuItem& item, Amount value) const {
    Options options{.menu = options_.menu, .checks = checks_, .horizon = base_.duration, .finishes = false};
    for (MenuItem& one : options.menu)
      if (one.name == item.name && is_length_bound(one)) one.bound = value * 1000;
    std::erase_if(options.menu, is_drift_bound);
    options.timing = options_.timing;
    options.compares = false;
    options.should_stop = should_stop_;
    std::vector<FailingRun> found;
    std::set<std::uint64_t> seen;
    options.inspects = [&](const Scenario& scenario, const Run& run) {
      const auto first = std::find_if(run.violations.begin(), run.violations.end(), [this](const Violation& one) {
        return checks_[static_cast<std::size_t>(one.check)];
      });
      if (first == run.violations.end()) return;
      std::uint64_t kind = course_of(run);
      for (const FaultSpec& fault : scenario.faults)
        if (fault.when) kind = random::mix(kind + fault.when->nth * 256 + static_cast<std::uint64_t>(fault.when->fact));
      if (seen.insert(kind).second) found.push_back({scenario, first->check});
    };
    // Faults need no other timings here, since those are solved for.
    for (const Scenario& scenario : with_drift(is_drift_bound(item) ? value : question_.drift))
      for (const bool has_races : {true, false}) {
        options.timing.has_races = has_races && options_.timing.has_races;
        options.max_faults = has_races || options.menu.empty() ? 0 : options_.max_faults;
        options.is_enough = [&, before = found.size()](const Result& so_far) {
          return so_far.runs() >= runs_max_ || found.size() - before >= (has_races ? races_max : failures_max);
        };
        try {
          search(scenario, options);
        } catch (const RunError&) {
          continue;  // beyond the user's bounds, a run may exceed a limit
        }
      }
    return found;
  }

  /// The run's only added fault, if that strikes one node, and copies of it on as many others as make a majority. A
  /// short search would not get to these.
  std::optional<FailingRun> on_majority(FailingRun failing) const {
    std::vector<FaultSpec>& faults = failing.scenario.faults;
    const auto added = std::count_if(faults.begin() + std::ssize(base_.faults), faults.end(),
                                     [](const FaultSpec& fault) { return fault.kind != FaultKind::drift; });
    const std::size_t majority = base_.nodes.size() / 2 + 1;
    if (added != 1 || majority == 1 || majority > options_.max_faults || faults.back().processes.size() != 1)
      return std::nullopt;
    const FaultSpec first = faults.back();
    const auto is_struck = [&first](const NodeSpec& node) { return node.name == first.processes.front(); };
    if (std::none_of(base_.nodes.begin(), base_.nodes.end(), is_struck)) return std::nullopt;
    std::size_t struck = 1;
    for (const NodeSpec& node : base_.nodes) {
      FaultSpec copy = first;
      copy.processes = {node.name};
      copy.name = unused_fault_name(faults, faults.size() + 1);
      if (struck == majority || is_struck(node) || !strikes_item(copy)) continue;
      faults.push_back(std::move(copy));
      ++struck;
    }
    try {
      if (tightening::violation_of(run(failing.scenario), failing.check) != nullptr) return failing;
    } catch (const RunError&) {  // NOLINT(bugprone-empty-catch): then it shows nothing
    }
    return std::nullopt;
  }

  bool strikes_item(const FaultSpec& fault) const {
    return std::any_of(options_.menu.begin(), options_.menu.end(), [&](const MenuItem& item) {
      return item.kind == fault.kind && strikes_target(fault, item, base_);
    });
  }

  void look_at(const MenuItem& item, Amount value, std::optional<Margin>& best) {
    std::vector<FailingRun> found = failures_at(item, value);
    for (std::size_t i = found.size(); i-- > 0;)
      if (std::optional<FailingRun> spread = on_majority(found[i])) found.push_back(std::move(*spread));
    for (const FailingRun& failing : sample_of(std::move(found))) {
      if (should_stop_ && should_stop_()) return;
      question_.check = failing.check;
      Tightened least = tightening::tighten(failing.scenario, question_);
      const auto size = [](const Tightened& one) { return std::pair(one.value, one.scenario.faults.size()); };
      if (!best || size(least) < size(best->least))
        best = {std::string(item.name), is_drift_bound(item), bound_of(item), failing.check, std::move(least)};
    }
  }

  const Scenario& base_;
  const Options& options_;
  const std::function<bool()>& should_stop_;
  const std::uint64_t runs_max_;
  BoundQuestion question_;
  CheckSet checks_;
};

/// Why no run of the scenario can be tightened; empty: it can.
std::string obstacle_in(const Scenario& scenario, const Run& plain, const Options& options) {
  if (!options.timing.is_free()) return "the timing is fixed";
  if (scenario.algorithm.name == command_algorithm) return "the lock is a real library";
  if (!scenario.choices.empty()) return "the scenario has \"choices\"";
  if (std::any_of(scenario.faults.begin(), scenario.faults.end(), shrinking::is_random))
    return "the scenario has random faults";
  if (plain.counters.events > events_of_a_run_max)
    return fmt::format("a run has more than {} events", events_of_a_run_max);
  return "";
}

}  // namespace

void look_beyond_bounds(Result& result, const Scenario& scenario, const Options& options,
                        const std::function<bool()>& should_stop) {
  const auto is_bound = [](const MenuItem& item) { return is_drift_bound(item) || is_length_bound(item); };
  if (result.violations() > 0 || !result.incidents.empty() || !result.no_progress.empty() ||
      options.only_expectations || std::none_of(options.menu.begin(), options.menu.end(), is_bound))
    return;
  Options as_run = options;
  as_run.horizon = result.horizon;
  if (result.programs.empty()) result.programs = programs_of(scenario, as_run);
  const analysis::Program& program = result.programs.front();
  const Run plain = scenario.algorithm.name == command_algorithm ? Run() : run(program.scenario);
  if (const std::string obstacle = obstacle_in(program.scenario, plain, options); !obstacle.empty()) {
    if (std::any_of(options.menu.begin(), options.menu.end(), is_drift_bound))
      result.warnings.push_back("drift was tried on one clock per fault, and not on all at once, since " + obstacle +
                                '.');
    return;
  }

  MarginSearch search(program.scenario, plain, options, should_stop);
  const Judging judging{options, result.is_judged ? &program.contract : nullptr, result.waived};
  for (const MenuItem& item : options.menu) {
    std::optional<Margin> margin = is_bound(item) ? search.margin_of(item) : std::nullopt;
    if (!margin) continue;
    if (margin->least.value > margin->bound) {
      result.margins.push_back(std::move(*margin));
      continue;
    }
    const Scenario& found = margin->least.scenario;
    for (Finding& finding : judging.findings_in(found, run(found))) {
      finding.size = {std::ssize(found.faults) - std::ssize(scenario.faults), 0, 0};
      result.add(std::move(finding));
    }
    result.margins.clear();
    return result.sort();
  }
}

}  // namespace lockstep::explore
