#include "algorithms/redis/redlock_clients/redsync.hpp"

#include <algorithm>

namespace lockstep {

Task<AcquireResult> Redsync::acquire(Client& client, Resource resource) {
  vote_timeout_ = missed_reply_ ? options_.node_timeout : std::max(options_.node_timeout, holder_timeout());
  const MonotonicTime start = client.monotonic_now();
  const AcquireResult result = co_await Redlock::acquire(client, resource);
  const Duration redialling = std::min<Duration>(400ms, options_.node_timeout) - (client.monotonic_now() - start);
  if (missed_reply_ && redialling > Duration::zero()) co_await client.sleep_for(redialling);
  co_return result;
}

}  // namespace lockstep
