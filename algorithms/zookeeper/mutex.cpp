#include "algorithms/zookeeper/mutex.hpp"

#include "sim/lock/patience.hpp"
#include "sim/service/settings.hpp"

namespace lockstep {

using zookeeper::Numbered, zookeeper::Part;

namespace {

constexpr Setting queue_rows[] = {
    setting<&QueueOptions::finds_own_node>(
        "finds_own_node", "after a lost create reply, look for the client's znode before creating another")
        .quiet(),
    setting<&QueueOptions::looks_again>(
        "looks_again", "when the preceding znode is deleted, check again that the client's znode is the lowest").quiet()};

}  // namespace

constexpr ObjectSettings queue_settings =
    describes<QueueOptions>("queue_options", "Options of the sequential znode queue", queue_rows);

Task<AcquireResult> ZooKeeperMutex::acquire(Client& client, Resource resource) {
  for (;;) {
    const std::optional<AcquireResult> result = co_await queue_up(client, resource);
    if (result) co_return *result;
    if (!co_await session_->allows_retry(client)) co_return Outcome::no;
  }
}

Task<std::optional<AcquireResult>> ZooKeeperMutex::queue_up(Client& client, Resource resource) {
  co_await session_->connected(client);
  const OwnerToken session = session_->id(), guid = client.unique_token();
  const Reply created =
      co_await create_own_node(client, *session_, resource, part_, guid, own_.finds_own_node);                 // Step 1
  if (!created.yes()) co_return std::nullopt;
  const Numbered ours{part_, static_cast<std::int32_t>(created.value)};
  for (;;) {
    const Reply before = co_await session_->ask(client, zookeeper::node_before(session, resource, ours));      // Step 2
    if (before.no()) co_return std::nullopt;
    if (before.yes() && before.value < 0) break;                                                               // Step 3
    if (before.yes()) {
      const Numbered next{static_cast<Part>(before.version), static_cast<std::int32_t>(before.value)};
      const std::optional<Reply> gone =                                                                        // Steps 4, 5
          co_await while_patient(client, session_->ask(client, zookeeper::watch_node(session, resource, next)));
      if (!gone) {
        co_await delete_own_node(client, *session_, resource, part_, guid);
        co_return Outcome::no;
      }
      if (gone->yes() && !own_.looks_again) break;  // Deviation: whoever was before us need not have had the lock
      if (!gone->unknown()) continue;
    }
    if (co_await session_->connected_again(client, session) != Outcome::yes) co_return std::nullopt;
  }
  const auto czxid = static_cast<std::uint64_t>(created.version);
  co_return Lease{.resource = resource,
                  .owner = guid,
                  .fencing = part_ == Part::read ? FencingToken() : FencingToken(czxid),  // readers come in any order
                  .valid_until = session_->valid_until()};
}

Task<Outcome> ZooKeeperMutex::release(Client& client, Lease lease) {
  return delete_own_node(client, *session_, lease.resource, part_, lease.owner);
}

Task<Reply> create_own_node(Client& client, ZooKeeperSession& session, Resource lock, Part part, OwnerToken name,
                            bool finds_it) {
  const OwnerToken id = session.id();
  const Request create = zookeeper::create_numbered(id, lock, part, name);
  const Request find = finds_it ? zookeeper::find_numbered(id, lock, part, name) : create;
  Reply created = co_await session.ask(client, create);
  while (created.unknown()) {
    if (co_await session.connected_again(client, id) != Outcome::yes) co_return Reply{.outcome = Outcome::no};
    created = co_await session.ask(client, find);
    if (created.no()) created = co_await session.ask(client, create);
  }
  co_return created;
}

Task<Outcome> delete_own_node(Client& client, ZooKeeperSession& session, Resource lock, Part part, OwnerToken name) {
  for (;;) {
    const Reply deleted = co_await session.ask(client, zookeeper::delete_numbered(session.id(), lock, part, name));
    if (!deleted.unknown()) co_return deleted.outcome;
    co_await session.connected(client);
  }
}

}  // namespace lockstep
