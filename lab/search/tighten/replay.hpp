// From times for a run's events to an ordinary scenario that has them.
#pragma once

#include "lab/search/tighten/solver.hpp"

namespace lockstep::tightening {

/// Replaces the added drift faults by one for the fast clocks and one for the slow ones, from the start of the run.
void set_drift(Scenario& scenario, std::size_t own_faults, const std::vector<std::string>& fast,
               const std::vector<std::string>& slow, Amount ppm);

/// The scenario with this value of the unknown, and its timing as it is.
Scenario with_unknown(Scenario scenario, const BoundQuestion& question, Amount value);
/// The value that the unknown has in it.
Amount unknown_in(const Scenario& scenario, const BoundQuestion& question);

/// The scenario of `timed`, with starts, faults and choices that aim each constrained event at its time.
/// Errors: RunError.
Scenario scenario_at(Scenario scenario, const BoundQuestion& question, const TimedRun& timed,
                     const Constraints& constraints, const Assumptions& assumptions,
                     const std::vector<TrueTime>& times);

/// The same run, except that this client starts with the attempt that gets it the lock. Its retries would tie it to
/// their delays. Nothing: it has none, or cannot start so late. Errors: RunError.
std::optional<Scenario> without_retries(const Scenario& scenario, const BoundQuestion& question, const TimedRun& timed,
                                        ProcessId client);

}  // namespace lockstep::tightening
