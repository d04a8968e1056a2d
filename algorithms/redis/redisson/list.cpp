// The locks of Redisson, on Redis.
#include "algorithms/lists.hpp"
#include "algorithms/redis/common.hpp"
#include "algorithms/redis/redisson/counter.hpp"
#include "algorithms/redis/redisson/lock.hpp"
#include "algorithms/redis/redisson/multi_lock.hpp"
#include "algorithms/redis/redisson/pages.hpp"
#include "algorithms/redis/redisson/replica_check.hpp"
#include "algorithms/semaphore_options.hpp"

namespace lockstep::redisson {
namespace {

using redis::Made;
namespace scripts = redis::redisson;

Made with_replica_check(Made lock, const LockOptions& options, const LockPlace& place, bool has_owner) {
  if (checks_replicas(options, place))
    lock = std::make_unique<ReplicaChecked>(std::move(lock), options, place.nodes.front(), has_owner);
  return redis::on_one_node(std::move(lock), options, place);
}

template <const scripts::LockScripts& which>
Made make_redisson(const LockOptions& options, const LockPlace& place) {
  return with_replica_check(std::make_unique<RedissonLock>(options, place, which), options, place, true);
}

template <const scripts::CounterScripts& which>
Made make_redisson_semaphore(const LockOptions& options, const LockPlace& place) {
  const std::int64_t permits = options.own.as<SemaphoreOptions>().permits;
  return with_replica_check(std::make_unique<RedissonCounter>(options, place, which, permits), options, place,
                            which.expires);
}

Made make_redisson_latch(const LockOptions& options, const LockPlace& place) {
  const std::int64_t count = options.own.as<LatchOptions>().count;
  return redis::on_one_node(std::make_unique<RedissonCounter>(options, place, scripts::count_down_latch, count), options,
                            place);
}

template <Needs needs>
Made make_redisson_multi_lock(const LockOptions& options, const LockPlace& place) {
  return redis::wrapped(std::make_unique<RedissonMultiLock>(options, place, needs), options, place, place.nodes);
}

std::int64_t any_number(const LockOptions&) { return INT64_MAX; }

const LockOptions& redisson_defaults() {
  static const LockOptions options{
      .ttl = 30s, .node_timeout = 3s, .retry_delay = Distribution::constant(1s), .own = Values(redisson_settings)};
  return options;
}

/// lock() begins anew at once.
const LockOptions& redisson_multi_defaults() {
  static const LockOptions options{
      .ttl = 30s, .node_timeout = 3s, .clock = ClockKind::wall, .own = Values(redisson_multi_settings)};
  return options;
}

const LockOptions& redisson_semaphore_defaults() {
  static const LockOptions options{
      .ttl = 30s, .node_timeout = 3s, .retry_delay = Distribution::constant(1s), .own = Values(semaphore_settings)};
  return options;
}

const LockOptions& redisson_latch_defaults() {
  static const LockOptions options{
      .node_timeout = 3s, .retry_delay = Distribution::constant(1s), .own = Values(latch_settings)};
  return options;
}

}  // namespace

std::vector<Algorithm> locks() {
  std::vector<Algorithm> all = {
    {.name = "redisson-lock",
     .summary = "a reentrant lock in a hash, renewed by a watchdog; waiters are notified by pub/sub",
     .source = "Redisson, RLock",
     .service = "redis",
     .options = redis::with_common({"ttl", "clock", "check_synced_replicas"}),
     .defaults = redisson_defaults(),
     .make = make_redisson<scripts::reentrant_lock>,
     .page = page_of_lock,
     .is_reentrant = true,
     .stays_alive = true,
     .is_usual = true,
     .version = "Redisson 4.8",
     .if_server_dies = ServerDeath::fails,
     .blocks = always_blocks,
     .confirmed_with = "Redisson 4.8.0"},
    {.name = "redisson-fair-lock",
     .summary = "redisson-lock with a FIFO queue, whose entries expire by the clients' clocks",
     .source = "Redisson, RFairLock",
     .service = "redis",
     .options = redis::with_common({"ttl", "clock", "check_synced_replicas"}),
     .defaults = redisson_defaults(),
     .make = make_redisson<scripts::fair_lock>,
     .page = page_of_fair_lock,
     .is_reentrant = true,
     .stays_alive = true,
     .version = "Redisson 4.8",
     .if_server_dies = ServerDeath::fails,
     .blocks = always_blocks,
     .terms = {.fair = true}},
    {.name = "redisson-fenced-lock",
     .summary = "redisson-lock with a fencing token",
     .source = "Redisson, RFencedLock",
     .service = "redis",
     .options = redis::with_common({"ttl", "clock", "check_synced_replicas"}),
     .defaults = redisson_defaults(),
     .make = make_redisson<scripts::fenced_lock>,
     .page = page_of_fenced_lock,
     .is_reentrant = true,
     .stays_alive = true,
     .has_tokens = true,
     .version = "Redisson 4.8",
     .if_server_dies = ServerDeath::fails,
     .blocks = always_blocks},
    {.name = "redisson-spin-lock",
     .summary = "redisson-lock with polling instead of pub/sub",
     .source = "Redisson, RSpinLock",
     .service = "redis",
     .options = redis::with_common({"ttl", "clock", "check_synced_replicas"}),
     .defaults = redisson_defaults(),
     .make = make_redisson<scripts::spin_lock>,
     .page = page_of_spin_lock,
     .is_reentrant = true,
     .stays_alive = true,
     .version = "Redisson 4.8",
     .if_server_dies = ServerDeath::fails,
     .blocks = always_blocks},
    {.name = "redisson-read-lock",
     .summary = "the shared side of a read-write lock: any number of readers, no writer",
     .source = "Redisson, RReadWriteLock",
     .service = "redis",
     .options = redis::with_common({"ttl", "clock", "check_synced_replicas"}),
     .defaults = redisson_defaults(),
     .make = make_redisson<scripts::read_lock>,
     .page = page_of_read_lock,
     .others_max = any_number,
     .excluded_by = "redisson-write-lock",
     .is_reentrant = true,
     .stays_alive = true,
     .version = "Redisson 4.8",
     .if_server_dies = ServerDeath::fails,
     .blocks = always_blocks},
    {.name = "redisson-write-lock",
     .summary = "the exclusive side of a read-write lock: one writer, no readers",
     .source = "Redisson, RReadWriteLock",
     .service = "redis",
     .options = redis::with_common({"ttl", "clock", "check_synced_replicas"}),
     .defaults = redisson_defaults(),
     .make = make_redisson<scripts::write_lock>,
     .page = page_of_write_lock,
     .is_reentrant = true,
     .stays_alive = true,
     .version = "Redisson 4.8",
     .if_server_dies = ServerDeath::fails,
     .blocks = always_blocks},
    {.name = "redisson-semaphore",
     .summary = "a counter of permits; a crashed client's permits leak",
     .source = "Redisson, RSemaphore",
     .service = "redis",
     .options = {"node_timeout", "retry_count", "retry_delay", "clock", "wait", "check_synced_replicas", "place"},
     .defaults = redisson_semaphore_defaults(),
     .make = make_redisson_semaphore<scripts::semaphore>,
     .has_owner_id = false,
     .page = page_of_semaphore,
     .others_max = other_permits,
     .version = "Redisson 4.8",
     .if_server_dies = ServerDeath::fails,
     .blocks = always_blocks},
    {.name = "redisson-permit-semaphore",
     .summary = "permits with an id, which expire by the clients' wall clocks",
     .source = "Redisson, RPermitExpirableSemaphore",
     .service = "redis",
     .options = redis::with_common({"ttl", "clock", "check_synced_replicas"}),
     .defaults = redisson_semaphore_defaults(),
     .make = make_redisson_semaphore<scripts::permit_semaphore>,
     .has_owner_id = false,
     .page = page_of_permit_semaphore,
     .others_max = other_permits,
     .version = "Redisson 4.8",
     .if_server_dies = ServerDeath::fails,
     .blocks = always_blocks},
    {.name = "redisson-count-down-latch",
     .summary = "a latch, not a lock: acquire waits until enough releases have counted it down",
     .source = "Redisson, RCountDownLatch",
     .service = "redis",
     .options = {"node_timeout", "retry_count", "retry_delay", "clock", "place"},
     .defaults = redisson_latch_defaults(),
     .make = make_redisson_latch,
     .has_owner_id = false,
     .page = page_of_count_down_latch,
     .others_max = any_number,
     .is_latch = true,
     .version = "Redisson 4.8",
     .if_server_dies = ServerDeath::fails,
     .blocks = always_blocks},
    {.name = "redisson-redlock",
     .summary = "redisson-lock on a majority of servers, acquired sequentially",
     .source = "Redisson, RedissonRedLock",
     .service = "redis",
     .options = redis::with_common({"ttl", "clock", "check_synced_replicas"}),
     .defaults = redisson_multi_defaults(),
     .make = make_redisson_multi_lock<Needs::majority>,
     .page = page_of_redlock,
     .majority = true,
     .is_reentrant = true,
     .stays_alive = true,
     .version = "Redisson 4.8",
     .if_server_dies = ServerDeath::fails,
     .blocks = always_blocks,
     .hides_validity = true},
    {.name = "redisson-multi-lock",
     .summary = "redisson-lock on all servers, acquired sequentially",
     .source = "Redisson, RedissonMultiLock",
     .service = "redis",
     .options = redis::with_common({"ttl", "clock", "check_synced_replicas"}),
     .defaults = redisson_multi_defaults(),
     .make = make_redisson_multi_lock<Needs::all>,
     .page = page_of_multi_lock,
     .majority = true,
     .is_reentrant = true,
     .stays_alive = true,
     .version = "Redisson 4.8",
     .if_server_dies = ServerDeath::fails,
     .blocks = always_blocks,
     .terms = {.quorum = false},
     .hides_validity = true},
  };
  // Its pool hands out the connection that was used last, and closes one only when a PING has had no answer for 30 s.
  // Source: connection/ConnectionsHolder.java, client/handler/PingConnectionHandler.java.
  for (Algorithm& one : all) one.keeps_connection_for = 30s;
  return all;
}

}  // namespace lockstep::redisson
