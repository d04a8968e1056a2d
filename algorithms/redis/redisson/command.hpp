// What Redisson does with a command that gets no answer.
//
// A command that could not be sent is tried again, four times at most. One that was sent fails with its timeout, also
// if its server has died meanwhile. Only a command that is safe to repeat is then sent again, within the same four
// tries: a renewal or the release of an expirable permit is, a lock script or an unlock is not. Deviation: with
// replicas, the library puts any script into a batch with WAIT, and repeats that batch too. Source: redisson/redisson,
// command/RedisExecutor.java, config/BaseConfig.java, config/EqualJitterDelay.java.
#pragma once

#include "sim/kernel/task.hpp"
#include "sim/model/client.hpp"

namespace lockstep::redisson {

/// Between half and all of `base`, doubled `attempt` times up to `longest`.
Duration equal_jitter(Client& client, Duration base, Duration longest, int attempt);

inline constexpr int retry_attempts = 4;
/// After the attempt with this number, which counts from 0.
inline Duration retry_delay(Client& client, int attempt) { return equal_jitter(client, 1s, 2s, attempt); }

/// What is left of the timeout of a command that was sent then; zero without a timeout.
Duration rest_of(Duration timeout, MonotonicTime sent, const Client& client);

enum class Repeat : std::uint8_t { if_unsent, if_unanswered };
inline bool is_repeated(const Reply& reply, Repeat repeat) {
  return reply.unknown() ? repeat == Repeat::if_unanswered : reply.error == ReplyError::closed;
}

Task<Reply> execute(Client& client, NodeId node, Request command, Duration timeout, Repeat repeat = Repeat::if_unsent);

}  // namespace lockstep::redisson
