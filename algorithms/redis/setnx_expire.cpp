#include "algorithms/redis/setnx_expire.hpp"

#include "sim/model/lock_notes.hpp"
#include "sim/services/redis/requests.hpp"

namespace lockstep {

Task<AcquireResult> SetnxThenExpire::acquire(Client& client, Resource resource) {
  const OwnerToken owner = client.unique_token();
  const Request setnx = redis::set_nx(resource, owner);
  const LockNotes notes(client, resource);
  notes.call(losers_expire_ ? LockProcedure::setnx_expire_always : LockProcedure::setnx_expire);
  notes.request(LockLine::set);
  const Reply created = co_await client.ask(node_, setnx, options_.node_timeout);
  notes.reply(LockLine::set, created);
  if (!created.yes() && !losers_expire_) co_return created.outcome;

  const Request expire = redis::expire(resource, options_.ttl);
  const LocalTime start = client.now(options_.clock);
  notes.request(LockLine::expire);
  const Reply ignored = co_await client.ask(node_, expire, options_.node_timeout);
  notes.reply(LockLine::expire, ignored);
  if (!created.yes()) co_return created.outcome;
  co_return Lease{.resource = resource, .owner = owner, .valid_until = start + options_.ttl};
}

Task<Outcome> SetnxThenExpire::release(Client& client, Lease lease) {
  const Request del = redis::del(lease.resource);
  const LockNotes notes(client, lease.resource);
  notes.call(LockProcedure::del);
  notes.request(LockLine::del);
  const Reply reply = co_await client.ask(node_, del, options_.node_timeout);
  notes.reply(LockLine::del, reply);
  co_return reply.outcome;
}

}  // namespace lockstep
