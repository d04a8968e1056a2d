// Deadlock: a circle of clients, each of which holds what the one before it waits for.
//
// The wait-for graph has an edge from each client that waits for a lock to each client that believes it holds
// that lock. The facts are replayed in order, and each deadlock is reported when it first forms. It stays the
// same one for as long as the same clients hold the same acquisitions, so a client that is refused and asks
// again does not make a new deadlock. A client that asks again for a lock that it has is a circle of one. A try that backs
// off has no edge.
//
// Any holder of a semaphore can end a wait for a permit. So that wait has edges, to all holders and also to its own
// client, only if every permit is held by a client that cannot go on either.
#pragma once

#include "sim/check/history.hpp"
#include "sim/check/verdict.hpp"

namespace lockstep {

/// Appends one violation per strongly connected component of more than one client, and one per wait for oneself.
/// `lasted` reaches to the moment at which the first of its clients was no longer inside.
void check_deadlock(const Trace& trace, const History& history, std::vector<Violation>& violations);

}  // namespace lockstep
