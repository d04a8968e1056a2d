// What follows from a scenario's arrivals and from its sets of locks.
#pragma once

#include "lab/scenario/format/scenario.hpp"

namespace lockstep {

bool has_endless_arrivals(const Scenario& scenario);
/// Whether some client, or the jobs, never come to an end.
bool has_endless_work(const Scenario& scenario);
/// Whether they go on to about the end of the run, so that it always interrupts the last ones.
bool is_steady(const ArrivalsSpec& arrivals, const Scenario& scenario);
bool has_steady_arrivals(const Scenario& scenario);
/// Those to which the client with this index belongs, or nullptr.
const ArrivalsSpec* arrivals_of(const Scenario& scenario, std::size_t client);
/// The same for a client of a run.
const ArrivalsSpec* arrivals_of(const Scenario& scenario, const Trace& trace, ProcessId client);

/// "worker" of "worker-12"; another name itself.
std::string_view population_of(std::string_view client);

/// Whether some client acquires one of several locks.
bool draws_locks(const Scenario& scenario);
/// Whether the step may be about the lock of this name.
bool is_about_lock(const Step& step, std::string_view lock);

}  // namespace lockstep
