// What happened in a run, whatever its times, and when nothing more can happen.
#pragma once

#include "lab/scenario/run.hpp"

namespace lockstep::explore {

/// Equal for runs whose events of locks, keys, stores, jobs and elections come in the same order, with the same
/// outcomes and violations.
std::uint64_t course_of(const Run& run);

/// Coarser: who acquired in which order, at the first attempt or later, and on how many servers.
std::uint64_t contention_of(const Run& run, const Scenario& scenario, const std::vector<std::size_t>& classes);

/// Whether the scenario's servers go on exchanging messages after its clients have finished, and nothing but the faults
/// of a search could show in that part of a run.
bool has_idle_tail(const Scenario& scenario, const Run& plain);
/// Ends a run when each client has made its last release or is down for good, and no request to a store is in flight.
/// Empty if a client may restart. Needs: has_idle_tail() of the scenario without its injected faults.
std::vector<RunObserver> stop_when_finished(const Scenario& scenario);

}  // namespace lockstep::explore
