// The acquire, release or renewal that a client is in, or was in last, with the values that its lock has noted.
#pragma once

#include "lab/teach/schedule/client_code.hpp"

namespace lockstep::schedule {

/// Before the client's first call, and after a crash, its acquire without values. Empty: its lock notes no steps.
/// `crashed`: the fact of its last crash, or zero.
Listing open_call_of(const picture::Recording& recording, ProcessId client, const LockOptions& options, TrueTime at,
                     std::size_t crashed);

}  // namespace lockstep::schedule
