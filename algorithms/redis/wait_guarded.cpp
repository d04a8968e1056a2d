#include "algorithms/redis/wait_guarded.hpp"

#include "sim/model/lock_notes.hpp"
#include "sim/services/redis/requests.hpp"

namespace lockstep {

Task<AcquireResult> WaitGuarded::acquire(Client& client, Resource resource) {
  const AcquireResult result = co_await lock_->acquire(client, resource);                        // Step 1
  if (!result.granted()) co_return result;

  const WaitOptions& asked = *options_.wait;
  const Request wait = redis::wait(asked.replicas, asked.timeout, resource);
  std::size_t confirmed = 0;
  const bool waits_forever = options_.node_timeout == Client::no_timeout;
  const Duration timeout = waits_forever ? Client::no_timeout : asked.timeout + options_.node_timeout;
  const LockNotes notes(client, resource);
  notes.request(LockLine::wait);
  AskAll round = client.ask_all(nodes_, wait, timeout);
  for (const Reply& reply : co_await round)
    confirmed += !reply.unknown() && reply.value >= asked.replicas ? 1 : 0;
  const bool in_time = client.now(result.lease.valid_until.clock) < result.lease.valid_until;
  notes.result(LockLine::wait, static_cast<std::int64_t>(confirmed), in_time ? 1 : 0);
  if (confirmed > nodes_.size() / 2 && in_time) co_return result;

  co_await lock_->release(client, result.lease);                                                 // Step 3
  co_return Outcome::no;
}

}  // namespace lockstep
