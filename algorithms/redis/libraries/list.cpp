// Locks that come with a framework or a client of Redis. Those of redis-py and Laravel are a SET NX PX with a token, with
// defaults of their own: by default neither of them ends. When Redis does not answer they raise an error, and delete nothing.
#include "algorithms/lists.hpp"
#include "algorithms/redis/common.hpp"
#include "algorithms/redis/libraries/pages.hpp"
#include "algorithms/redis/libraries/spring_lock.hpp"
#include "algorithms/redis/set_nx_px.hpp"

namespace lockstep::redis_libraries {
namespace {

redis::Made make_set_nx_px(const LockOptions& options, const LockPlace& place) {
  auto lock = std::make_unique<SetNxPx>(options, place, ReleaseBy::compare_and_delete, AfterNoAnswer::leave);
  return redis::on_one_node(std::move(lock), options, place);
}

/// Without a timeout it is redis-py 5, which repeats nothing. Deviation: nor does it behind Sentinel or in a cluster.
redis::Made make_redis_py(const LockOptions& options, const LockPlace& place) {
  if (options.node_timeout == Client::no_timeout || place.has_failover) return make_set_nx_px(options, place);
  auto lock = std::make_unique<SetNxPx>(options, place, ReleaseBy::compare_and_delete, AfterNoAnswer::repeat);
  return redis::on_one_node(std::move(lock), options, place);
}

redis::Made make_spring(const LockOptions& options, const LockPlace& place) {
  return redis::on_one_node(std::make_unique<SpringLock>(options, place), options, place);
}

const LockOptions& redis_py_defaults() {
  static const LockOptions options{.ttl = LockOptions::no_ttl,
                                   .node_timeout = 5s,
                                   .retry_delay = Distribution::constant(100ms),
                                   .check_elapsed = false,
                                   .renewal = Renewal::add,
                                   .keeps_token = true};
  return options;
}

const LockOptions& laravel_defaults() {
  static const LockOptions options{.ttl = LockOptions::no_ttl,
                                   .node_timeout = Client::no_timeout,
                                   .retry_delay = Distribution::constant(250ms),
                                   .check_elapsed = false,
                                   .keeps_token = true};
  return options;
}

const LockOptions& spring_defaults() {
  static const LockOptions options{
      .ttl = 60s, .node_timeout = 60s, .retry_delay = Distribution::constant(100ms)};
  return options;
}

}  // namespace

std::vector<Algorithm> locks() {
  return {
    {.name = "redis-py-lock",
     .summary = "redis-py's Lock: never expires without a timeout; extend() adds to the remaining TTL",
     .source = "redis-py, redis/lock.py",
     .service = "redis",
     .options = redis::with_common({"ttl", "clock", "check_elapsed", "owner_token", "extension", "renewal"}),
     .defaults = redis_py_defaults(),
     .make = make_redis_py,
     .page = page_of_redis_py,
     .may_last = true,
     .version = "redis-py 8.2",
     .if_server_dies = ServerDeath::fails_after_reboot,
     .confirmed_with = "redis-py 8.2.1"},
    {.name = "spring-lock",
     .summary = "one owner token for all locks of a process; the owning thread is tracked in memory",
     .source = "Spring Integration, RedisLockRegistry",
     .service = "redis",
     .options = redis::with_common({"ttl", "clock", "extension"}),
     .defaults = spring_defaults(),
     .make = make_spring,
     .page = page_of_spring,
     .is_reentrant = true,
     .version = "Spring Integration 7",
     .loss_signal = LossSignal::never,
     .keeps_connection_for = Duration::max()},  // as Lettuce, Spring Boot's driver, does
    {.name = "laravel-lock",
     .summary = "Cache::lock: without seconds it never expires; refresh() renews it",
     .source = "Laravel, Illuminate/Cache/RedisLock",
     .service = "redis",
     .options = redis::with_common({"ttl", "clock", "check_elapsed", "owner_token", "extension"}),
     .defaults = laravel_defaults(),
     .make = make_set_nx_px,
     .page = page_of_laravel,
     .may_last = true,
     .version = "Laravel 13.26",
     .if_server_dies = ServerDeath::fails_after_reboot},
  };
}

}  // namespace lockstep::redis_libraries
