#include "sim/study/explore/trial.hpp"

#include <algorithm>
#include <set>

#include "sim/analysis/waits.hpp"
#include "sim/kernel/defect.hpp"
#include "sim/service/list/services.hpp"

namespace lockstep::explore {
namespace {

void describe_behaviour(const Run& run, Survivor& survivor) {
  constexpr std::size_t acquisitions_max = 6;
  const auto note = [&survivor](std::uint64_t value) {
    survivor.behaviour = random::mix(survivor.behaviour + value + 1);
  };
  survivor.copies = SIZE_MAX;
  const std::span<const Acquisition> all = run.history.acquisitions();
  for (const Acquisition& one : all.first(std::min(all.size(), acquisitions_max))) {
    note(one.granted ? static_cast<std::uint64_t>(one.why_ended) * 4 + static_cast<std::uint64_t>(one.release_outcome)
                     : 16);
    if (!one.granted) continue;
    std::set<ProcessId> servers;
    for (const std::size_t index : run.history.key_facts()) {
      const Fact& fact = run.trace.facts()[index];
      if (fact.at > one.granted.at + 100ms) break;
      if (fact.at < one.started.at || (fact.resource && fact.resource != one.resource)) continue;
      if (fact.kind == FactKind::key_set) servers.insert(fact.process);
      if (fact.kind == FactKind::memory_lost || fact.kind == FactKind::key_lost) servers.erase(fact.process);
    }
    note(servers.size());
    if (!servers.empty()) survivor.copies = std::min(survivor.copies, servers.size());
  }
  for (const Fact& fact : run.trace.facts())
    if (fact.kind == FactKind::elected) note(0);
  for (const FaultSpec& fault : survivor.injection.faults) note(static_cast<std::uint64_t>(fault.kind));
}

bool must_end(FaultKind kind) {
  const OwnFault* own = own_fault(kind);
  return kind == FaultKind::slow_command || (own != nullptr && (!own->lasts.empty() || !own->to.empty()));
}

class Trial {
 public:
  Trial(const TrialSetup& setup, const Placement& placement, std::int64_t number)
      : setup_(setup), item_(*placement.target->item), injection_(setup.parent), number_(number) {
    injection_.last_begin = placement.point.at;
    injection_.rank += placement.rank();
    if (item_.kind) {
      injection_.faults.push_back(placement.fault(setup.parent_run.trace));
      injection_.faults.back().name = unused_name();
    } else {
      injection_.orders.push_back(placement.order);
    }
    scenario_ = injection_.applied_to(setup.base);
    outcome_.result.coverage.resize(injection_.count());
  }

  TrialResult run_all() {
    const auto up_to = [this](std::int64_t usual) { return item_.bound == unbounded ? usual : item_.bound; };
    switch (item_.magnitude) {
      case Magnitude::length:
      case Magnitude::delay: {
        const std::int64_t longest = up_to(
            item_.magnitude == Magnitude::delay || must_end(*item_.kind) ? scenario_.duration.count() : unbounded);
        const std::optional<Run> probe = run_with(longest);
        for (const std::int64_t length : lengths_below(longest, probe ? *probe : setup_.parent_run)) run_with(length);
        break;
      }
      case Magnitude::step: {
        const std::int64_t largest = up_to(std::max<Duration>(1h, 2 * scenario_.duration).count());
        run_with(largest);
        run_with(-largest);
        for (const std::int64_t length : lengths_below(largest, setup_.parent_run)) run_with(length);
        break;
      }
      case Magnitude::ppm:
        for (const std::int64_t divisor : {1, -1, 10, -10}) run_with(up_to(900'000) / divisor);
        break;
      case Magnitude::factor:
        for (std::int64_t factor = up_to(item_.kind == FaultKind::slow ? 300 : 1'000'000); factor > 1; factor /= 3)
          run_with(factor);
        break;
      case Magnitude::none:
        run_with(0);
        break;
    }
    return std::move(outcome_);
  }

 private:
  /// The scenario may itself be a saved counterexample.
  std::string unused_name() const {
    const std::vector<FaultSpec>& own = setup_.base.faults;
    std::string name = std::string(injected_prefix) + std::to_string(own.size() + injection_.faults.size());
    while (std::any_of(own.begin(), own.end(), [&name](const FaultSpec& fault) { return fault.name == name; }))
      name += "b";
    return name;
  }

  /// The longest first, since those fail most often.
  std::vector<std::int64_t> lengths_below(std::int64_t longest, const Run& probe) const {
    const Duration left = scenario_.duration - injection_.last_begin.since_zero();
    std::set<Duration> lengths;
    if (const Duration grid = setup_.options.reductions.grid; grid > Duration(0)) {
      for (Duration length = grid; length < left; length += grid) lengths.insert(length);
    } else {
      lengths = {1ms, 100ms, left / 2};
      const auto is_wait = [](const Violation& one) { return analysis::is_wait(one.check); };
      if (item_.magnitude == Magnitude::length &&
          std::any_of(probe.violations.begin(), probe.violations.end(), is_wait))
        lengths.insert(left - 1ms);  // shows whether that wait ends when the fault does
      for (const TrueTime time : critical_times(probe, injection_.last_begin))
        lengths.insert(time - injection_.last_begin);
    }
    std::vector<std::int64_t> found;
    for (auto length = lengths.rbegin(); length != lengths.rend(); ++length)
      if (*length > Duration(0) && length->count() < longest && (*length < left || item_.magnitude == Magnitude::step))
        found.push_back(length->count());
    return found;
  }

  std::optional<Run> run_with(std::int64_t magnitude) {
    const bool has_enough = setup_.options.stops_at_first && outcome_.result.violations() > 0;
    if (has_enough || setup_.should_stop()) outcome_.is_whole = false;
    if (!outcome_.is_whole) return std::nullopt;
    if (item_.kind) {
      set_magnitude(injection_.faults.back(), item_.magnitude, magnitude, scenario_.network);
      scenario_.faults.back() = injection_.faults.back();
    }
    injection_.path = setup_.parent.path;
    // A process that stays down is simpler than one that restarts.
    injection_.path.insert(injection_.path.end(),
                           {magnitude == unbounded && item_.kind != FaultKind::stop ? 0 : std::abs(magnitude), number_,
                            magnitude < 0 ? 1 : 0});
    Coverage& coverage = outcome_.result.coverage.back();
    ++coverage.runs;
    const DefectsThrow defects_throw;
    try {
      Run done = run(scenario_, {.events_max = setup_.events_max});
      judge(done);
      return done;
    } catch (const std::exception& error) {
      ++coverage.incidents;
      outcome_.result.add(
          Incident{dynamic_cast<const RunError*>(&error) == nullptr, error.what(), scenario_, size_of({})});
      return std::nullopt;
    }
  }

  /// Of counterexamples with as many faults, one that corrupts data shows more of its cause.
  std::vector<std::int64_t> size_of(const CheckSet& checks) const {
    const auto has = [&checks](Check check) { return checks[static_cast<std::size_t>(check)] ? 1 : 0; };
    const std::int64_t harm = (corrupts_data(checks) ? 4 : 0) + has(Check::mutual_exclusion) + has(Check::lost_update) +
                              has(Check::ran_twice);
    std::vector<std::int64_t> size = {static_cast<std::int64_t>(injection_.count()), -harm, injection_.rank};
    size.insert(size.end(), injection_.path.begin(), injection_.path.end());
    return size;
  }

  void judge(const Run& done) {
    bool survives = true;
    outcome_.result.observed.merge(analysis::Observations(done));
    for (Finding& finding : findings_in(scenario_, done, setup_.options)) {
      const bool is_known = std::any_of(setup_.known.begin(), setup_.known.end(),
                                        [&finding](const Finding& known) { return known.name() == finding.name(); });
      survives = survives && (is_known || finding.only_blocks);
      finding.size = size_of(finding.failure.checks);
      outcome_.result.add(std::move(finding));
    }
    if (survives && injection_.count() < setup_.options.max_faults)
      describe_behaviour(done, outcome_.survivors.emplace_back(Survivor{injection_}));
  }

  const TrialSetup& setup_;
  const MenuItem& item_;
  Injection injection_;
  std::int64_t number_;
  Scenario scenario_;
  TrialResult outcome_;
};

}  // namespace

Scenario Injection::applied_to(Scenario scenario) const {
  scenario.faults.insert(scenario.faults.end(), faults.begin(), faults.end());
  scenario.choices.insert(scenario.choices.end(), orders.begin(), orders.end());
  return scenario;
}

TrialResult run_trial(const TrialSetup& setup, const Placement& placement, std::int64_t number) {
  return Trial(setup, placement, number).run_all();
}

}  // namespace lockstep::explore
