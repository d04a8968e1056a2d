// When a leader that has not crashed loses its lock: it steps down, or a standby takes over.
#pragma once

#include "extras/choose/option.hpp"

namespace lockstep::choose {

/// Whether its leader stops by itself when it cannot renew.
bool can_step_down(const Option& option);

/// Through the system's pauses, partitions and server crashes.
double step_downs_a_month(const JobSystem& system, const Option& option);

/// All lock servers are down for so long, at several phases of the renewals, and keep their data.
bool survives_outage(const JobSystem& system, const Option& option, Duration length);

}  // namespace lockstep::choose
