// What Redisson does with a command when it notices that its server has died.
//
// A command that could not be sent is tried again, four times at most. One that was under way is not repeated, and
// fails with its timeout.
// Source: redisson/redisson, command/RedisExecutor.java, config/BaseConfig.java, config/EqualJitterDelay.java.
#pragma once

#include "sim/kernel/task.hpp"
#include "sim/model/client.hpp"

namespace lockstep::redisson {

/// Between half and all of `base`, doubled `attempt` times up to `longest`.
Duration equal_jitter(Client& client, Duration base, Duration longest, int attempt);

Task<Reply> execute(Client& client, NodeId node, Request command, Duration timeout);

}  // namespace lockstep::redisson
