#include "algorithms/zookeeper/semaphore.hpp"

#include "sim/lock/patience.hpp"

namespace lockstep {

Task<AcquireResult> CuratorSemaphore::acquire(Client& client, Resource resource) {
  const AcquireResult turn = co_await mutex_.acquire(client, resource);                                          // Step 1
  if (!turn.granted()) co_return turn;
  const OwnerToken session = session_->id(), name = client.unique_token();
  const Reply created = co_await create_own_node(client, *session_, resource, zookeeper::Part::lease, name);     // Step 2
  const auto number = static_cast<std::int32_t>(created.value);
  const Outcome permitted = created.yes() ? co_await wait_for_permit(client, resource, session, name, number) : Outcome::no;
  co_await mutex_.release(client, turn.lease);                                                                   // Step 5
  if (permitted != Outcome::yes) co_return Outcome::no;
  if (session_->id() == session) co_return Lease{.resource = resource, .owner = name, .valid_until = session_->valid_until()};
  // The session expired during step 5. Curator returns the lease all the same, and a new session does not renew it.
  reporting_ = report_lost(client, resource);
  reporting_.start();
  co_return Lease{.resource = resource, .owner = name, .valid_until = client.now(session_->valid_until().clock)};
}

Task<void> CuratorSemaphore::report_lost(Client& client, Resource resource) {
  co_await client.sleep_for(1ns);
  holder_->lease_lost(resource);
}

Task<Outcome> CuratorSemaphore::wait_for_permit(Client& client, Resource resource, OwnerToken session, OwnerToken name,
                                                std::int32_t number) {
  for (;;) {
    const bool waits = client.patience() > Duration(0);
    const Request look = zookeeper::watch_count(session, resource, {zookeeper::Part::lease, number}, permits_, waits);
    std::optional<Reply> leases;                                                                                 // Step 3
    if (waits)
      leases = co_await while_patient(client, session_->ask(client, look));
    else
      leases = co_await session_->ask(client, look);
    if (!leases) continue;  // the time is over: one last look
    if (leases->no()) co_return Outcome::no;
    if (leases->yes() && leases->value == 1) co_return Outcome::yes;                                             // Step 4
    if (leases->unknown() && co_await session_->connected_again(client, session) != Outcome::yes) co_return Outcome::no;
    if (!waits) {
      co_await delete_own_node(client, *session_, resource, zookeeper::Part::lease, name);
      co_return Outcome::no;
    }
  }
}

Task<Outcome> CuratorSemaphore::release(Client& client, Lease lease) {
  return delete_own_node(client, *session_, lease.resource, zookeeper::Part::lease, lease.owner);
}

}  // namespace lockstep
