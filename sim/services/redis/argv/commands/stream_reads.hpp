// What the blocking commands need of streams.
#pragma once

#include "sim/services/redis/argv/call.hpp"

namespace lockstep::redis::commands {

/// The reply of a blocked XREAD or XREADGROUP, now that this stream has changed; nothing if it has to go on waiting.
std::optional<RespReply> serve_stream_read(const Call& call, const Wait& wait, const Key& key);

}  // namespace lockstep::redis::commands
