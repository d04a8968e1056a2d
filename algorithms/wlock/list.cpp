// The locks on WLock.
#include "algorithms/lists.hpp"
#include "algorithms/wlock/lock.hpp"
#include "algorithms/wlock/pages.hpp"
#include "sim/lock/reentrant.hpp"

namespace lockstep::wlock {
namespace {

std::unique_ptr<Lock> make_wlock(const LockOptions& options, const LockPlace& place) {
  return std::make_unique<Reentrant>(std::make_unique<WLock>(options, place), OnReentry::renew);
}

const LockOptions& wlock_defaults() {
  static const LockOptions options{.ttl = 5min,
                                   .node_timeout = 3s,
                                   .retry_delay = Distribution::constant(1s),
                                   .clock = ClockKind::wall,
                                   .validity_from = ValidityFrom::reply};
  return options;
}

}  // namespace

std::vector<Algorithm> locks() {
  return {
    {.name = "wlock",
     .summary = "a versioned record that expires by the current master's wall clock",
     .source = "wuba/WLock, WDistributedLock",
     .service = "wlock",
     .options = {"node_timeout", "retry_count", "retry_delay", "ttl", "clock", "validity_from", "extension"},
     .defaults = wlock_defaults(),
     .make = make_wlock,
     .page = page_of_lock,
     .is_reentrant = true,
     .has_tokens = true,
     .version = "WLock 1.0",
     .blocks = always_blocks},
  };
}

}  // namespace lockstep::wlock
