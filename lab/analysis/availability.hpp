// How long locks were wanted while no running client held them.
#pragma once

#include "sim/check/history.hpp"

namespace lockstep {

/// A lock is unavailable while a client waits for it and nobody holds it, and between two acquires that both fail with
/// no holder in between. A holder does not count while it is paused or suspended. Time counts once for several locks.
Duration unavailable_time(const Trace& trace, const History& history);

}  // namespace lockstep
