#include "sim/lock/retry.hpp"

#include <algorithm>

namespace lockstep {
namespace {

/// `grown` is what it keeps between the attempts of one acquire; zero at first.
Duration next_backoff(Client& client, const BackoffOptions& backoff, Duration& grown) {
  if (backoff.jitter == Jitter::decorrelated) {
    const Distribution range = Distribution::uniform(backoff.base, 3 * std::max(grown, backoff.base));
    return grown = std::min(backoff.cap, client.random_delay(range));
  }
  grown = std::min(backoff.cap, std::max(backoff.base, 2 * grown));
  if (backoff.jitter == Jitter::none) return grown;
  return client.random_delay(Distribution::uniform(backoff.jitter == Jitter::full ? Duration(0) : grown / 2, grown));
}

}  // namespace

Task<AcquireResult> acquire_with_retries(Client& client, Lock& lock, Resource resource, const LockOptions& options,
                                         std::optional<Duration> within) {
  client.set_patience(within.value_or(Client::no_timeout));
  AcquireResult result = Outcome::no;
  Duration grown{0};
  for (std::int64_t attempt = 0; options.retry_count < 0 || attempt <= options.retry_count; ++attempt) {
    if (attempt > 0) {
      const Duration delay =
          options.backoff ? next_backoff(client, *options.backoff, grown) : client.random_delay(options.retry_delay);
      if (client.patience() <= delay) break;
      co_await client.sleep_for(delay);
    }
    result = co_await lock.acquire(client, resource);
    if (result.granted()) break;
  }
  co_return result;
}

}  // namespace lockstep
