#include "algorithms/redis/setnx.hpp"

#include "sim/model/lock_notes.hpp"
#include "sim/services/redis/requests.hpp"

namespace lockstep {

Task<AcquireResult> Setnx::acquire(Client& client, Resource resource) {
  const OwnerToken owner = client.unique_token();  // never looked at; it tells records apart in the trace
  const Request setnx = redis::set_nx(resource, owner);
  const LockNotes notes(client, resource);
  notes.call(LockProcedure::setnx);
  notes.request(LockLine::set);
  const Reply reply = co_await client.ask(node_, setnx, options_.node_timeout);
  notes.reply(LockLine::set, reply);
  if (!reply.yes()) co_return reply.outcome;  // unknown: the lock may now be held, and nobody knows by whom
  co_return Lease{.resource = resource, .owner = owner, .valid_until = LocalTime::never(options_.clock)};
}

Task<Outcome> Setnx::release(Client& client, Lease lease) {
  const Request del = redis::del(lease.resource);
  const LockNotes notes(client, lease.resource);
  notes.call(LockProcedure::del);
  notes.request(LockLine::del);
  const Reply reply = co_await client.ask(node_, del, options_.node_timeout);
  notes.reply(LockLine::del, reply);
  co_return reply.outcome;
}

}  // namespace lockstep
