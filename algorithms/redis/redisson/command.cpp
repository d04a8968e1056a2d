#include "algorithms/redis/redisson/command.hpp"

#include <algorithm>

#include "sim/lock/options.hpp"

namespace lockstep::redisson {

Duration equal_jitter(Client& client, Duration base, Duration longest, int attempt) {
  const Duration delay = std::min(base * (1 << std::min(attempt, 16)), longest);
  return client.random_delay(Distribution::uniform(delay / 2, delay));
}

Task<Reply> execute(Client& client, NodeId node, Request command, Duration timeout) {
  constexpr int retry_attempts = 4;
  for (int attempt = 0;; ++attempt) {
    const MonotonicTime sent = client.monotonic_now();
    const Reply reply = co_await client.ask(node, command, timeout);
    if (reply.error != ReplyError::closed) co_return reply;
    if (reply.unknown()) {
      const Duration left = timeout - (client.monotonic_now() - sent);
      if (timeout != Client::no_timeout && left > Duration(0)) co_await client.sleep_for(left);
      co_return reply;
    }
    if (attempt == retry_attempts) co_return reply;
    const Duration delay = equal_jitter(client, 1s, 2s, attempt);
    co_await client.sleep_for(delay);
  }
}

}  // namespace lockstep::redisson
