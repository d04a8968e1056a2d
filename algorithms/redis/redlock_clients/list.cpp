// Redlock as its libraries ship it, each with its own constants.
#include "algorithms/lists.hpp"
#include "algorithms/redis/common.hpp"
#include "algorithms/redis/redlock_clients/node_redlock.hpp"
#include "algorithms/redis/redlock_clients/pages.hpp"
#include "algorithms/redis/redlock_clients/redlock_net.hpp"
#include "algorithms/redis/redlock_clients/redlock_py.hpp"
#include "algorithms/redis/redlock_clients/redlock_rb.hpp"
#include "algorithms/redis/redlock_clients/redsync.hpp"

namespace lockstep::redlock_clients {
namespace {

template <class LockType>
redis::Made make_on_all(const LockOptions& options, const LockPlace& place) {
  return redis::wrapped(std::make_unique<LockType>(options, place), options, place, place.nodes);
}

/// ioredis waits for an answer for as long as it takes.
const LockOptions& node_redlock_defaults() {
  static const LockOptions options{.ttl = 10s,
                                   .node_timeout = Client::no_timeout,
                                   .retry_count = 10,
                                   .retry_delay = Distribution::uniform(100ms, 300ms),
                                   .clock = ClockKind::wall,
                                   .validity_from = ValidityFrom::first_attempt};
  return options;
}

/// node_timeout is its limit of 5 % of the TTL, holder_timeout the read timeout of go-redis.
const LockOptions& redsync_defaults() {
  static const LockOptions options{.ttl = 8s,
                                   .node_timeout = 400ms,
                                   .retry_count = 31,
                                   .retry_delay = Distribution::uniform(50ms, 250ms),
                                   .keeps_token = true,
                                   .own = Values(redlock_settings, RedlockOptions{.drift_constant = 0ms,
                                                                                  .holder_timeout = 5s,
                                                                                  .extends_expired = true})};
  return options;
}

const LockOptions& redlock_rb_defaults() {
  static const LockOptions options{
      .ttl = 10s,
      .node_timeout = 100ms,
      .retry_count = 3,
      .retry_delay = Distribution::uniform(200ms, 250ms),
      .own = Values(redlock_settings, RedlockOptions{.sequential = true, .sets_again = true})};
  return options;
}

/// redis-py waits for an answer for as long as it takes.
const LockOptions& redlock_py_defaults() {
  static const LockOptions options{.ttl = 10s,
                                   .node_timeout = Client::no_timeout,
                                   .retry_count = 2,
                                   .retry_delay = Distribution::constant(200ms),
                                   .clock = ClockKind::wall,
                                   .own = Values(redlock_settings, RedlockOptions{.sequential = true})};
  return options;
}

const LockOptions& redlock_net_defaults() {
  static const LockOptions options{.ttl = 30s,
                                   .node_timeout = 1s,
                                   .retry_delay = Distribution::constant(1s),
                                   .keeps_token = true,
                                   .own = Values(redlock_settings, RedlockOptions{.sets_again = true})};
  return options;
}

}  // namespace

std::vector<Algorithm> locks() {
  return {
    {.name = "node-redlock",
     .summary = "Redlock for Node.js: keeps partial grants across retries, and does not check the elapsed time",
     .source = "the npm package redlock 5",
     .service = "redis",
     .options = redis::with_common({"ttl", "clock", "validity_from", "extension"}),
     .defaults = node_redlock_defaults(),
     .make = make_on_all<NodeRedlock>,
     .page = page_of_node_redlock,
     .majority = true,
     .retries_itself = true,
     .drift_allowance = NodeRedlock::drift,
     .version = "redlock 5.0.0-beta.2",
     .if_server_dies = ServerDeath::resends,
     .confirmed_with = "redlock 5.0.0-beta.2",
     .keeps_connection_for = Duration::max()},  // as ioredis does
    {.name = "redsync",
     .summary = "Redlock for Go: its timeout of 5 % of the TTL only bounds connecting",
     .source = "go-redsync/redsync 4",
     .service = "redis",
     .options = redis::with_common({"ttl", "clock", "check_elapsed", "owner_token", "extension"}),
     .defaults = redsync_defaults(),
     .timeout_of_ttl = 0.05,
     .make = make_on_all<Redsync>,
     .page = page_of_redsync,
     .majority = true,
     .drift_allowance = Redlock::drift_allowance,
     .version = "redsync 4.18, go-redis 9.24",
     .if_server_dies = ServerDeath::fails,
     .confirmed_with = "redsync 4.18.1"},
    {.name = "redlock-rb",
     .summary = "Redlock for Ruby: contacts servers sequentially; renewing an expired lock reacquires it",
     .source = "the gem redlock",
     .service = "redis",
     .options = redis::with_common({"ttl", "clock", "check_elapsed", "extension"}),
     .defaults = redlock_rb_defaults(),
     .make = make_on_all<RedlockRb>,
     .page = page_of_redlock_rb,
     .majority = true,
     .drift_allowance = Redlock::drift_allowance,
     .version = "redlock-rb 2.0"},
    {.name = "redlock-py",
     .summary = "Redlock for Python: an error from one server fails the acquire and orphans the lock",
     .source = "SPSCommerce/redlock-py",
     .service = "redis",
     .options = redis::with_common({"ttl", "clock"}),
     .defaults = redlock_py_defaults(),
     .make = make_on_all<RedlockPy>,
     .page = page_of_redlock_py,
     .majority = true,
     .retries_itself = true,
     .drift_allowance = Redlock::drift_allowance,
     .version = "redlock-py 1.0.8",
     .if_server_dies = ServerDeath::fails_after_reboot},
    {.name = "redlock-net",
     .summary = "Redlock for .NET: a timer renews the lock, and reacquires it if it was lost",
     .source = "samcook/RedLock.net 2",
     .service = "redis",
     .options = redis::with_common({"ttl", "clock", "check_elapsed"}),
     .defaults = redlock_net_defaults(),
     .make = make_on_all<RedLockNet>,
     .page = page_of_redlock_net,
     .majority = true,
     .stays_alive = true,
     .drift_allowance = Redlock::drift_allowance,
     .version = "RedLock.net 2",
     .loss_signal_name = "IsAcquired",
     .keeps_connection_for = Duration::max()},
  };
}

}  // namespace lockstep::redlock_clients
