// The cause that reports state: the history of a violation, with only the faults that it needs.
#pragma once

#include "lab/analysis/failure.hpp"

namespace lockstep {

inline constexpr std::uint64_t tested_events_max = 8'000'000;

/// The steps are those of `run`. The faults are found by repeating it, for about `events_max` events in all. A real run
/// or the beginning of a run gets `cause_of`.
/// Needs: `run` is a run of `scenario`, with any seed and up to any time.
Cause tested_cause_of(const Scenario& scenario, const Run& run, const Violation& violation,
                      std::uint64_t events_max = tested_events_max);
/// For a caller that has the run's account.
Cause tested_cause_of(const Scenario& scenario, const Run& run, const account::Account& account,
                      const Violation& violation, std::uint64_t events_max);

/// The failure with that cause. Its mechanism may change, so use it for reports only.
/// Needs: `failure` is one of `failures_in(run)`.
Failure with_tested_cause(const Scenario& scenario, const Run& run, Failure failure);

}  // namespace lockstep
