#include "algorithms/sql/row.hpp"

#include "sim/lock/renewal.hpp"
#include "sim/model/lock_notes.hpp"
#include "sim/services/sql/requests.hpp"

namespace lockstep {

Task<AcquireResult> SqlRow::acquire(Client& client, Resource resource) {
  const OwnerToken owner = client.new_owner_token();
  const LocalTime sent = client.now(options_.clock);
  const Request insert = sql::insert_or_take_row(resource, owner, options_.ttl);
  const Reply reply = co_await client.ask(database_, insert, options_.node_timeout);
  if (reply.no()) co_return Outcome::no;

  const Lease lease{.resource = resource, .owner = owner, .valid_until = sent + options_.ttl};
  const LocalTime answered = client.now(options_.clock);
  const bool used_up = options_.check_elapsed && answered >= lease.valid_until;
  if (reply.yes() && !used_up) co_return lease;
  if (reply.yes()) note_decision(client, resource, {.elapsed = answered - sent, .validity = lease.valid_until - answered});
  co_await release(client, lease);  // an unknown reply may hide a row that was written
  co_return reply.unknown() ? Outcome::unknown : Outcome::no;
}

Task<Outcome> SqlRow::release(Client& client, Lease lease) {
  const Request remove = sql::delete_row(lease.resource, lease.owner);
  const Reply reply = co_await client.ask(database_, remove, options_.node_timeout);
  co_return reply.outcome;
}

Task<AcquireResult> SqlRow::extend(Client& client, Lease lease) {
  const Request update = sql::prolong_row(lease.resource, lease.owner, options_.ttl);
  const LocalTime sent = client.now(options_.clock);
  const Reply reply = co_await client.ask(database_, update, options_.node_timeout);
  if (!reply.yes()) co_return failed_renewal(reply);
  lease.valid_until = sent + options_.ttl;
  co_return lease;
}

}  // namespace lockstep
