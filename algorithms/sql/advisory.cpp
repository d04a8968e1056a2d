#include "algorithms/sql/advisory.hpp"

#include <algorithm>

#include "sim/services/sql/requests.hpp"

namespace lockstep {

Task<AcquireResult> SqlAdvisory::acquire(Client& client, Resource resource) {
  const OwnerToken owner = client.unique_token();  // for the trace: the database knows whose session it is
  // GET_LOCK needs a finite timeout, and gives up before we do.
  const Duration timeout = std::min(options_.node_timeout - options_.node_timeout / 10, LockOptions::no_ttl);
  const Request lock = sql::advisory_lock(resource, owner, timeout, client.patience());
  const Reply reply = co_await client.ask(database_, lock, options_.node_timeout);
  if (reply.unknown()) holder_->leases_lost();  // the connection is closed, and all locks of the session end with it
  if (!reply.yes()) co_return reply.outcome;
  co_return Lease{.resource = resource, .owner = owner, .valid_until = LocalTime::never(options_.clock)};
}

Task<Outcome> SqlAdvisory::release(Client& client, Lease lease) {
  const Request unlock = sql::advisory_unlock(lease.resource, lease.owner);
  const Reply reply = co_await client.ask(database_, unlock, options_.node_timeout);
  if (reply.unknown()) holder_->leases_lost();  // as above
  co_return reply.outcome;
}

}  // namespace lockstep
