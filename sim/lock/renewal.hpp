// Extending a lease while the work goes on: with a bounded count as the Redlock page asks, or without a
// bound, which is a watchdog.
#pragma once

#include <functional>

#include "sim/lock/lock.hpp"
#include "sim/lock/options.hpp"

namespace lockstep {

/// Of a renewal that did not succeed. An error, such as a closed connection, does not say that the lock is lost.
inline Outcome failed_renewal(const Reply& reply) {
  return reply.no() && reply.error == ReplyError::none ? Outcome::no : Outcome::unknown;
}

/// Told after every try how it ended, as Lock::extend gives it; says whether to go on.
using RenewalReport = std::function<bool(const AcquireResult&)>;

/// Extends `lease` as often as `options.extension` says, until it has ended on the client's clock. An extension that
/// failed while the lease still lasts is tried again at the next turn, unless `report` has enough.
/// Needs: `lock` and `options` outlive it.
Task<void> keep_renewing(Client& client, Lock& lock, Lease lease, const LockOptions& options,
                         RenewalReport report);

}  // namespace lockstep
