#include "algorithms/redis/wait_guarded.hpp"

#include "sim/model/lock_notes.hpp"
#include "sim/services/redis/requests.hpp"

namespace lockstep {

Task<AcquireResult> WaitGuarded::acquire(Client& client, Resource resource) {
  const LocalTime began = client.now(options_.clock);
  const AcquireResult result = co_await lock_->acquire(client, resource);                        // Step 1
  if (!result.granted()) co_return result;

  const LockNotes notes(client, resource);
  notes.request(LockLine::wait);
  std::size_t confirmed = nodes_.size();
  for (const bool is_aof : {false, true}) {
    if ((is_aof ? !options_.wait_aof : !options_.wait) || confirmed <= nodes_.size() / 2) continue;
    const WaitAofOptions aof = options_.wait_aof.value_or(WaitAofOptions());
    const WaitOptions asked = is_aof ? WaitOptions{aof.replicas, aof.timeout} : options_.wait.value_or(WaitOptions());
    const Request wait = is_aof ? redis::wait_aof(aof.local, asked.replicas, asked.timeout, resource)
                                : redis::wait(asked.replicas, asked.timeout, resource);
    const bool waits_forever = options_.node_timeout == Client::no_timeout;
    const Duration timeout = waits_forever ? Client::no_timeout : asked.timeout + options_.node_timeout;
    AskAll round = client.ask_all(nodes_, wait, timeout);
    confirmed = 0;
    for (const Reply& reply : co_await round) confirmed += (is_aof ? reply.yes() : !reply.unknown() && reply.value >= asked.replicas) ? 1 : 0;
  }
  const bool in_time = client.now(result.lease.valid_until.clock) < result.lease.valid_until;
  notes.result(LockLine::wait, static_cast<std::int64_t>(confirmed), in_time ? 1 : 0);
  if (confirmed > nodes_.size() / 2 && in_time) co_return result;

  if (const LocalTime end = result.lease.valid_until; !in_time)
    note_decision(client, resource, {.elapsed = client.now(options_.clock) - began, .validity = end - client.now(end.clock)});
  co_await lock_->release(client, result.lease);                                                 // Step 3
  co_return Outcome::no;
}

}  // namespace lockstep
