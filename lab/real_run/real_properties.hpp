// What `lockstep confirm` states about the traces that it records. Their files leave it out, since it is the same in
// all.
#pragma once

#include "sim/trace/properties.hpp"

namespace lockstep::real {

/// Clients report their own calls, a proxy passes messages on without decoding them, and only the keys of locks are
/// watched. These reports reach the recorder by different ways, each with its own delay.
inline constexpr TraceProperties real_run_properties{
    .precision = 50ms,
    .observed = {.clients = ClientEvents::lock_calls, .requests = false, .key_ttls = false, .server_state = false},
    .scenario = ScenarioRole::guides};

}  // namespace lockstep::real
