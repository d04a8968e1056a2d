#include "algorithms/redis/fencing.hpp"

#include "sim/model/lock_notes.hpp"
#include "sim/services/redis/requests.hpp"

namespace lockstep {

Task<AcquireResult> Fenced::acquire(Client& client, Resource resource) {
  const LocalTime began = client.now(options_.clock);
  AcquireResult result = co_await lock_->acquire(client, resource);
  if (!result.granted() || (keeps_own_token_ && result.lease.fencing)) co_return result;

  Lease& lease = result.lease;
  const Request incr = redis::incr(place_.counter_of(resource));
  const LockNotes notes(client, resource);
  notes.request(LockLine::token);
  const Reply token = co_await client.ask(place_.nodes.front(), incr, options_.node_timeout);
  const bool in_time = client.now(lease.valid_until.clock) < lease.valid_until;
  notes.result(LockLine::token, token.yes() ? token.value : 0, in_time ? 1 : 0);
  if (token.yes() && in_time) {
    lease.fencing = FencingToken(static_cast<std::uint64_t>(token.value));
    co_return result;
  }
  if (const LocalTime end = lease.valid_until; !in_time)
    note_decision(client, resource, {.elapsed = client.now(options_.clock) - began, .validity = end - client.now(end.clock)});
  co_await lock_->release(client, lease);  // a grant without a token, or one that ended meanwhile, is none
  co_return Outcome::no;
}

}  // namespace lockstep
