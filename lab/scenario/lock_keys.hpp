// Finds the Redis key of a user's lock among the keys that its acquires wrote.
#pragma once

#include "sim/check/history.hpp"

namespace lockstep {

/// Turns the events about that key into events about the lock, which is what the checks and causes read. A lock with a
/// declared prefix is left as it is. Returns whether the trace has changed; then `history` is out of date.
bool attribute_keys_to_locks(Trace& trace, const History& history);

}  // namespace lockstep
