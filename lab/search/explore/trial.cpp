#include "lab/search/explore/trial.hpp"

#include <algorithm>
#include <set>

#include "lab/analysis/waits.hpp"
#include "lab/scenario/run_stop.hpp"
#include "lab/search/explore/course.hpp"
#include "lab/search/explore/judging.hpp"
#include "lab/search/explore/retiming.hpp"
#include "sim/kernel/defect.hpp"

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

/// Makes the runs of one trial, and collects what they show.
class Judge {
 public:
  struct Outcome {
    std::optional<Run> run{};  ///< nothing: it was stopped, or has no verdict
    bool survives = false;
    std::uint64_t course = 0;
  };

  Judge(const TrialSetup& setup, std::size_t faults) : setup_(setup), faults_(static_cast<std::int64_t>(faults)) {
    outcome_.result.coverage.resize(std::max<std::size_t>(faults, 1));
  }

  /// `order`: of counterexamples with as many faults and as much harm, the lowest is kept.
  Outcome run_and_judge(const Scenario& scenario, const std::vector<std::int64_t>& order) {
    const bool has_enough =
        setup_.options.stops_at_first && !setup_.options.counts_own_only && outcome_.result.violated().any();
    if (has_enough || setup_.should_stop()) outcome_.is_whole = false;
    if (!outcome_.is_whole) return {};
    Coverage& coverage = outcome_.result.coverage.back();
    ++coverage.runs;
    const DefectsThrow defects_throw;
    const RunStop long_runs(setup_.options.is_overdue);
    try {
      RunOptions options{.events_max = setup_.events_max, .defers_digest = true};
      if (setup_.has_idle_tail) options.observers = stop_when_finished(scenario);
      Outcome outcome{run(scenario, options), true};
      outcome.course = course_of(*outcome.run);
      if (setup_.options.inspects) setup_.options.inspects(scenario, *outcome.run);
      outcome_.result.observed.merge(analysis::Observations(*outcome.run));
      if (setup_.program == 0) outcome_.result.add_firings(setup_.base, *outcome.run);
      const Judging judging = setup_.judging != nullptr ? *setup_.judging : Judging{setup_.options};
      if (judging.contract != nullptr) outcome_.result.used |= analysis::usages_in(*outcome.run);
      for (Finding& finding : judging.findings_in(scenario, *outcome.run, &outcome_.result)) {
        const bool is_harmless = finding.only_blocks || (finding.breach && !finding.is_violation);
        outcome.survives = outcome.survives && (is_harmless || is_known(finding));
        outcome.course = random::mix(outcome.course + static_cast<std::uint64_t>(finding.failure.mechanism) * 2 +
                                     finding.only_blocks);
        finding.size = size_of(finding.failure.checks, order);
        outcome_.result.add(std::move(finding));
      }
      return outcome;
    } catch (const RunStopped&) {
      --coverage.runs;
      outcome_.is_whole = false;
      return {};
    } catch (const std::exception& error) {
      ++coverage.incidents;
      outcome_.result.add(
          Incident{dynamic_cast<const RunError*>(&error) == nullptr, error.what(), scenario, size_of({}, order)});
      return {};
    }
  }

  TrialResult take(std::vector<Survivor> survivors) {
    outcome_.survivors = std::move(survivors);
    return std::move(outcome_);
  }

 private:
  bool is_known(const Finding& finding) const {
    return std::any_of(setup_.known.begin(), setup_.known.end(),
                       [&finding](const Finding& one) { return one.name() == finding.name(); });
  }

  /// Of counterexamples with as many faults, one that corrupts data shows more of its cause.
  std::vector<std::int64_t> size_of(const CheckSet& checks, const std::vector<std::int64_t>& order) const {
    const auto has = [&checks](Check check) { return checks[static_cast<std::size_t>(check)] ? 1 : 0; };
    const std::int64_t harm = (corrupts_data(checks) ? 4 : 0) + has(Check::mutual_exclusion) + has(Check::lost_update) +
                              has(Check::stale_write) + has(Check::ran_twice) + has(Check::deadlock);
    std::vector<std::int64_t> size = {faults_, -harm, setup_.program};
    size.insert(size.end(), order.begin(), order.end());
    return size;
  }

  const TrialSetup& setup_;
  std::int64_t faults_;
  TrialResult outcome_;
};

class Trial {
 public:
  Trial(const TrialSetup& setup, const Placement& placement, std::int64_t number)
      : setup_(setup),
        item_(*placement.target->item),
        injection_(setup.parent),
        number_(number),
        judge_(setup, setup.parent.count() + 1) {
    injection_.last_begin = placement.point.at;
    injection_.rank += placement.rank();
    if (item_.kind) {
      injection_.faults.push_back(placement.fault(setup.parent_run.trace));
      injection_.faults.back().name =
          unused_fault_name(setup.base.faults, setup.base.faults.size() + injection_.faults.size());
    } else {
      injection_.orders.push_back(placement.order);
    }
    scenario_ = injection_.applied_to(setup.base);
  }

  TrialResult run_all() {
    const std::int64_t largest = largest_magnitude(item_, scenario_);
    switch (item_.magnitude) {
      case Magnitude::length:
      case Magnitude::delay:
        run_lengths(largest);
        break;
      case Magnitude::step: {
        const std::uint64_t course = run_with(largest).course;
        run_with(-largest);
        run_between(course, lengths_below(largest, setup_.parent_run));
        break;
      }
      case Magnitude::ppm:
        for (const std::int64_t divisor : {1, -1, 10, -10}) run_with(largest / divisor);
        break;
      case Magnitude::factor:
        for (std::int64_t factor = largest; factor > 1; factor /= 3) run_with(factor);
        break;
      case Magnitude::none:
        run_with(0);
        break;
    }
    return judge_.take(parents());
  }

 private:
  /// The longest first, since those fail most often.
  std::vector<std::int64_t> lengths_below(std::int64_t longest, const Run& probe) const {
    const Duration left = scenario_.duration - injection_.last_begin.since_zero();
    std::set<Duration> lengths;
    if (const Duration grid = setup_.options.reductions.grid; grid > Duration(0)) {
      for (Duration length = grid; length < left; length += grid) lengths.insert(length);
    } else {
      lengths = {1ms, 100ms, left / 2};
      const auto is_wait = [](const Violation& one) { return analysis::is_wait(one.check); };
      if (item_.magnitude == Magnitude::length && setup_.parent.count() == 0 &&
          std::any_of(probe.violations.begin(), probe.violations.end(), is_wait))
        lengths.insert(left - 1ms);  // shows whether that wait ends when the fault does
      for (const TrueTime time : critical_times(probe, injection_.last_begin))
        lengths.insert(time - injection_.last_begin);
      // The probe's acquire may be refused, and then shows no lease. The longest pause that it survives leaves least.
      for (const Acquisition& one : setup_.parent_run.history.acquisitions())
        if (item_.kind == FaultKind::stop && one.granted && one.valid_to != TrueTime::max() &&
            one.started.at <= injection_.last_begin && injection_.last_begin < one.granted.at &&
            injection_.faults.back().processes.front() == setup_.parent_run.trace.name_of(one.client))
          lengths.insert(one.valid_to - 1ms - injection_.last_begin);
    }
    std::vector<std::int64_t> found;
    for (auto length = lengths.rbegin(); length != lengths.rend(); ++length)
      if (*length > Duration(0) && length->count() < longest && (*length < left || item_.magnitude == Magnitude::step))
        found.push_back(length->count());
    return found;
  }

  bool only_delays() const {
    return item_.kind == FaultKind::stop || item_.kind == FaultKind::suspend ||
           (item_.kind && !injection_.faults.back().groups.empty());
  }

  void run_lengths(std::int64_t longest) {
    const Judge::Outcome probe = run_with(longest);
    run_between(probe.course, lengths_below(longest, probe.run ? *probe.run : setup_.parent_run));
  }

  /// Runs the shortest, then bisects: lengths between two whose runs took the same course are left out.
  void run_between(std::uint64_t above, std::span<const std::int64_t> lengths) {
    if (!setup_.options.reductions.same_course)
      for (const std::int64_t length : lengths) run_with(length);
    else if (setup_.parent.count() > 0 && only_delays())  // a length of zero is the parent's run
      bisect(above, lengths, course_of(setup_.parent_run));
    else if (!lengths.empty())
      bisect(above, lengths.first(lengths.size() - 1), run_with(lengths.back()).course);
  }

  void bisect(std::uint64_t above, std::span<const std::int64_t> lengths, std::uint64_t below) {
    if (lengths.empty() || (above == below && above != 0)) return;
    const std::size_t middle = lengths.size() / 2;
    const std::uint64_t course = run_with(lengths[middle]).course;
    bisect(above, lengths.first(middle), course);
    bisect(course, lengths.subspan(middle + 1), below);
  }

  Judge::Outcome run_with(std::int64_t magnitude) {
    if (item_.kind) {
      set_magnitude(injection_.faults.back(), item_.magnitude, magnitude, scenario_.network);
      scenario_.faults.back() = injection_.faults.back();
    }
    injection_.path = setup_.parent.path;
    // A process that stays down is simpler than one that restarts.
    injection_.path.insert(injection_.path.end(),
                           {magnitude == unbounded && item_.kind != FaultKind::stop ? 0 : std::abs(magnitude), number_,
                            magnitude < 0 ? 1 : 0});
    std::vector<std::int64_t> order = {2 * setup_.timing, injection_.rank};
    order.insert(order.end(), injection_.path.begin(), injection_.path.end());
    Judge::Outcome outcome = judge_.run_and_judge(scenario_, order);
    if (!outcome.survives) return outcome;
    const bool ends_with_run =
        injection_.last_begin.since_zero().count() == scenario_.duration.count() - 1'000'000 - magnitude;
    if (injection_.count() < setup_.options.max_faults && setup_.timing == 0 && !ends_with_run) {
      survivors_.push_back({magnitude, outcome.course, Survivor{injection_}});
      describe_behaviour(*outcome.run, survivors_.back().survivor);
    }
    if (setup_.retiming == nullptr) return outcome;
    ++order.front();
    order.push_back(0);
    for (const Scenario& variant : setup_.retiming->rivals_for(scenario_, *outcome.run, injection_.last_begin)) {
      ++order.back();
      outcome.course += judge_.run_and_judge(variant, order).course;
    }
    return outcome;
  }

  /// Of the runs that took the same course, those with the longest and the shortest fault get a further one. If the
  /// fault only delayed things and left the course as it was, the longest does.
  std::vector<Survivor> parents() {
    std::vector<Survivor> kept;
    if (survivors_.empty()) return kept;
    const std::uint64_t unchanged = only_delays() ? course_of(setup_.parent_run) : 0;
    for (Survived& one : survivors_) {
      const auto has = [&](auto is_beyond) {
        return std::any_of(survivors_.begin(), survivors_.end(), [&](const Survived& other) {
          return other.course == one.course && is_beyond(other.magnitude, one.magnitude);
        });
      };
      if (!setup_.options.reductions.same_course || (one.course != unchanged && !has(std::less())) ||
          !has(std::greater()))
        kept.push_back(std::move(one.survivor));
    }
    return kept;
  }

  struct Survived {
    std::int64_t magnitude;
    std::uint64_t course;
    Survivor survivor;
  };

  const TrialSetup& setup_;
  const MenuItem& item_;
  Injection injection_;
  std::int64_t number_;
  Scenario scenario_;
  Judge judge_;
  std::vector<Survived> survivors_;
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

TrialResult run_race(const TrialSetup& setup, const std::vector<std::size_t>& classes, std::int64_t number) {
  Judge judge(setup, 0);
  const Judge::Outcome outcome = judge.run_and_judge(setup.base, {setup.timing, number});
  const auto unfired_in = [&](const Run& one) {
    return std::count(one.fault_begins.begin(), one.fault_begins.end(), TrueTime::max());
  };
  if (!outcome.survives || unfired_in(*outcome.run) != unfired_in(setup.parent_run)) return judge.take({});
  return judge.take({{.behaviour = contention_of(*outcome.run, setup.base, classes)}});
}

TrialResult run_random(const TrialSetup& setup, std::size_t faults, std::int64_t number) {
  Judge judge(setup, faults);
  judge.run_and_judge(setup.base, {INT64_MAX, number});  // an aimed counterexample is the plainer one
  return judge.take({});
}

std::string unused_fault_name(const std::vector<FaultSpec>& faults, std::size_t number) {
  std::string name = std::string(injected_prefix) + std::to_string(number);
  while (std::any_of(faults.begin(), faults.end(), [&name](const FaultSpec& fault) { return fault.name == name; }))
    name += "b";
  return name;
}

}  // namespace lockstep::explore
