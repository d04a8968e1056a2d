#include "algorithms/redis/redisson/command.hpp"

#include <algorithm>

#include "sim/lock/options.hpp"

namespace lockstep::redisson {

Duration equal_jitter(Client& client, Duration base, Duration longest, int attempt) {
  const Duration delay = std::min(base * (1 << std::min(attempt, 16)), longest);
  return client.random_delay(Distribution::uniform(delay / 2, delay));
}

Duration rest_of(Duration timeout, MonotonicTime sent, const Client& client) {
  if (timeout == Client::no_timeout) return Duration(0);
  return std::max(timeout - (client.monotonic_now() - sent), Duration(0));
}

Task<Reply> execute(Client& client, NodeId node, Request command, Duration timeout, Repeat repeat) {
  for (int attempt = 0;; ++attempt) {
    const MonotonicTime sent = client.monotonic_now();
    const Reply reply = co_await client.ask(node, command, timeout);
    if (reply.unknown() && reply.error == ReplyError::closed) co_await client.sleep_for(rest_of(timeout, sent, client));
    if (attempt == retry_attempts || !is_repeated(reply, repeat)) co_return reply;
    const Duration delay = retry_delay(client, attempt);
    co_await client.sleep_for(delay);
  }
}

}  // namespace lockstep::redisson
