#include "algorithms/redis/redlock_clients/redlock_net.hpp"

namespace lockstep {

Task<AcquireResult> RedLockNet::acquire(Client& client, Resource resource) {
  constexpr int quorum_retry_count = 3;
  const Distribution quorum_retry_delay = Distribution::uniform(0ms, 400ms);
  AcquireResult result = Outcome::no;
  for (int i = 0; i < quorum_retry_count && !result.granted(); ++i) {
    if (i > 0) co_await client.sleep_for(client.random_delay(quorum_retry_delay));
    result = co_await Redlock::acquire(client, resource);
  }
  if (result.granted()) {
    timers_.push_back({resource, keep_alive(client, result.lease)});
    timers_.back().turns.start();
  }
  co_return result;
}

Task<void> RedLockNet::keep_alive(Client& client, Lease lease) {
  for (;;) {
    co_await client.sleep_for(options_.ttl / 2);
    const AcquireResult longer = co_await extend(client, lease);
    if (longer.granted())
      holder_->lease_extended(lease.resource, longer.lease.valid_until);
    else
      holder_->lease_watch_failed(lease.resource);  // IsAcquired = false
  }
}

Task<Outcome> RedLockNet::release(Client& client, Lease lease) {
  std::erase_if(timers_, [&lease](const Timer& timer) { return timer.lock == lease.resource; });
  const Outcome unlocked = co_await Redlock::release(client, lease);
  co_return unlocked;
}

}  // namespace lockstep
