// What a student's own lock must do whatever the goal says: tell the truth about its validity, and free the lock.
#pragma once

#include "sim/study/grade/objection.hpp"

namespace lockstep::grading {

/// Whether the scenario's lock is written in Lua.
bool has_lua_lock(const Scenario& scenario);

/// A Lua lock on Redis claims a lease that ends after its key expires. Both are compared on the client's clock, so
/// that a slow clock is not held against the lock.
std::optional<Objection> overstated_validity(const Scenario& scenario, const Run& run);

/// Runs the clients one after the other, without faults: each has to get the lock as quickly as the first.
/// Errors: RunError.
std::optional<Objection> lingering_lock(const Exercise& exercise, const Scenario& scenario);

}  // namespace lockstep::grading
