// The cause that reports state: faults that suffice for a violation, and the events that led to it.
#pragma once

#include "lab/analysis/failure.hpp"

namespace lockstep {

inline constexpr std::uint64_t tested_events_max = 8'000'000;

/// The events are those of `run`. The faults are found by repeating it, for about `events_max` events in all, and the
/// mechanism is that of the run with only these. A real run or the beginning of a run gets `cause_of`.
/// Needs: `run` is a run of `scenario`, with any seed and up to any time.
Cause tested_cause_of(const Scenario& scenario, const Run& run, const Violation& violation,
                      std::uint64_t events_max = tested_events_max);
/// For a caller that has the run's story.
Cause tested_cause_of(const Scenario& scenario, const Run& run, const exports::Story& story, const Violation& violation,
                      std::uint64_t events_max);

/// The failure with that cause. Its mechanism may change, so use it for reports only.
/// Needs: `failure` is one of `failures_in(run)`.
Failure with_tested_cause(const Scenario& scenario, const Run& run, Failure failure);

}  // namespace lockstep
