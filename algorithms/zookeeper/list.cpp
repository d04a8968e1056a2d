// The locks on ZooKeeper: its recipes, and those of Apache Curator.
#include "algorithms/lists.hpp"
#include "algorithms/zookeeper/mutex.hpp"
#include "algorithms/zookeeper/pages.hpp"
#include "algorithms/zookeeper/plain_node.hpp"
#include "algorithms/zookeeper/semaphore.hpp"
#include "sim/lock/reentrant.hpp"

namespace lockstep::zookeeper {
namespace {

using Made = std::unique_ptr<Lock>;

using Library = ZooKeeperSession::Library;

template <Library library>
std::shared_ptr<ZooKeeperSession> session_of(const LockOptions& options, const LockPlace& place) {
  return std::make_shared<ZooKeeperSession>(options, place.nodes, library);
}

template <Part part>
Made make_curator_lock(const LockOptions& options, const LockPlace& place) {
  auto mutex = std::make_unique<ZooKeeperMutex>(session_of<Library::curator>(options, place), part);
  return std::make_unique<Reentrant>(std::move(mutex), OnReentry::nothing);
}

Made make_zookeeper_queue(const LockOptions& options, const LockPlace& place) {
  return std::make_unique<ZooKeeperMutex>(session_of<Library::plain>(options, place), Part::lock,
                                          options.own.as<QueueOptions>());
}

Made make_curator_semaphore(const LockOptions& options, const LockPlace& place) {
  return std::make_unique<CuratorSemaphore>(options, session_of<Library::curator>(options, place));
}

std::int64_t any_number(const LockOptions&) { return INT64_MAX; }

const LockOptions& zookeeper_defaults() {
  static const LockOptions options{.retry_delay = Distribution::constant(100ms)};
  return options;
}

const LockOptions& queue_defaults() {
  static const LockOptions options{.retry_delay = Distribution::constant(100ms), .own = Values(queue_settings)};
  return options;
}

const LockOptions& curator_defaults() {
  static const LockOptions options{.ttl = 60s, .retry_delay = Distribution::constant(1s)};
  return options;
}

const LockOptions& semaphore_defaults() {
  static const LockOptions options{
      .ttl = 60s, .retry_delay = Distribution::constant(1s), .own = Values(semaphore_settings)};
  return options;
}

}  // namespace

std::vector<Algorithm> locks() {
  return {
    {.name = "zookeeper-node",
     .summary = "one ephemeral znode; a release wakes all waiters (thundering herd)",
     .source = "ZooKeeper Recipes and Solutions, which warns of the herd effect",
     .service = "zookeeper",
     .options = {"retry_count", "retry_delay", "ttl", "clock"},
     .defaults = zookeeper_defaults(),
     .make = make<ZooKeeperNode>,
     .has_owner_id = false,
     .page = page_of_node,
     .stays_alive = true,
     .has_tokens = true,
     .version = "ZooKeeper client 3.9.3",
     .loss_signal_name = "the Expired event",
     .if_server_dies = ServerDeath::fails,
     .blocks = always_blocks},
    {.name = "zookeeper-queue",
     .summary = "an ephemeral sequential znode per client; the lowest holds the lock",
     .source = "ZooKeeper Recipes and Solutions, Locks",
     .service = "zookeeper",
     .options = {"retry_count", "retry_delay", "ttl", "clock"},
     .defaults = queue_defaults(),
     .make = make_zookeeper_queue,
     .has_owner_id = false,
     .page = page_of_queue,
     .stays_alive = true,
     .has_tokens = true,
     .version = "ZooKeeper client 3.9.3",
     .loss_signal_name = "the Expired event",
     .if_server_dies = ServerDeath::fails,
     .blocks = always_blocks},
    {.name = "curator-mutex",
     .summary = "a queue of ephemeral sequential znodes, with Curator's session handling",
     .source = "Apache Curator, InterProcessMutex",
     .service = "zookeeper",
     .options = {"retry_count", "retry_delay", "ttl", "clock"},
     .defaults = curator_defaults(),
     .make = make_curator_lock<Part::lock>,
     .has_owner_id = false,
     .page = page_of_curator_mutex,
     .is_reentrant = true,
     .stays_alive = true,
     .is_usual = true,
     .has_tokens = true,
     .version = "Curator 5.9, ZooKeeper client 3.9.3",
     .loss_signal_name = "ConnectionState.LOST",
     .if_server_dies = ServerDeath::fails,
     .blocks = always_blocks,
     .confirmed_with = "Curator 5.9.0"},
    {.name = "curator-read-lock",
     .summary = "the shared side of a read-write lock: any number of readers, no writer",
     .source = "Apache Curator, InterProcessReadWriteLock",
     .service = "zookeeper",
     .options = {"retry_count", "retry_delay", "ttl", "clock"},
     .defaults = curator_defaults(),
     .make = make_curator_lock<Part::read>,
     .has_owner_id = false,
     .page = page_of_curator_read_lock,
     .others_max = any_number,
     .excluded_by = "curator-write-lock",
     .is_reentrant = true,
     .stays_alive = true,
     .version = "Curator 5.9, ZooKeeper client 3.9.3",
     .loss_signal_name = "ConnectionState.LOST",
     .if_server_dies = ServerDeath::fails,
     .blocks = always_blocks},
    {.name = "curator-write-lock",
     .summary = "the exclusive side of a read-write lock: one writer, no readers",
     .source = "Apache Curator, InterProcessReadWriteLock",
     .service = "zookeeper",
     .options = {"retry_count", "retry_delay", "ttl", "clock"},
     .defaults = curator_defaults(),
     .make = make_curator_lock<Part::write>,
     .has_owner_id = false,
     .page = page_of_curator_write_lock,
     .is_reentrant = true,
     .stays_alive = true,
     .has_tokens = true,
     .version = "Curator 5.9, ZooKeeper client 3.9.3",
     .loss_signal_name = "ConnectionState.LOST",
     .if_server_dies = ServerDeath::fails,
     .blocks = always_blocks},
    {.name = "curator-semaphore",
     .summary = "a fixed number of concurrent holders, each with its own lease",
     .source = "Apache Curator, InterProcessSemaphoreV2",
     .service = "zookeeper",
     .options = {"retry_count", "retry_delay", "ttl", "clock"},
     .defaults = semaphore_defaults(),
     .make = make_curator_semaphore,
     .has_owner_id = false,
     .page = page_of_curator_semaphore,
     .others_max = other_permits,
     .stays_alive = true,
     .version = "Curator 5.9, ZooKeeper client 3.9.3",
     .loss_signal_name = "ConnectionState.LOST",
     .if_server_dies = ServerDeath::fails,
     .blocks = always_blocks},
  };
}

}  // namespace lockstep::zookeeper
