#include "sim/lock/reentrant.hpp"

#include <algorithm>

namespace lockstep {

Task<AcquireResult> Reentrant::acquire(Client& client, Resource resource) {
  if (const auto hold = find(resource); hold != holds_.end()) {
    AcquireResult again = hold->lease;
    if (on_reentry_ == OnReentry::renew) again = co_await lock_->extend(client, hold->lease);
    if (again.granted()) ++hold->count;
    if (again.outcome == Outcome::no) holds_.erase(hold);  // it has expired, so the next attempt starts afresh
    co_return again;
  }
  const AcquireResult result = co_await lock_->acquire(client, resource);
  if (result.granted()) holds_.push_back({.lease = result.lease});
  co_return result;
}

Task<Outcome> Reentrant::release(Client& client, Lease lease) {
  if (const auto hold = find(lease.resource); hold != holds_.end()) {
    if (--hold->count > 0) co_return Outcome::yes;
    holds_.erase(hold);
  }
  const Outcome outcome = co_await lock_->release(client, lease);
  co_return outcome;
}

std::vector<Reentrant::Hold>::iterator Reentrant::find(Resource resource) {
  return std::find_if(holds_.begin(), holds_.end(),
                      [resource](const Hold& hold) { return hold.lease.resource == resource; });
}

}  // namespace lockstep
