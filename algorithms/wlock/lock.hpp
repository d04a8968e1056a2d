// The lock of WLock's client (wuba/WLock, WDistributedLock).
//
//   tryAcquireLock   1. ask for the lock. The master answers when we have it, with its version, or when maxWaitTime is over
//                    2. count the expire time from the answer on, by our own wall clock
//   renewLock        the whole expire time begins anew, if the lock still has our version. The library does that by itself
//                    when it is given a renewInterval: the option "extension" here
//   releaseLock      delete the lock, if it still has our version
//
// The expire time is 5 s to 5 min. An owner is a thread of a process on a machine, and may take its lock again.
// That renews it and raises a hold count in the client (sim/lock/reentrant.hpp).
//
// The version is the fencing token: the number of the proposal with which the servers agreed on the owner.
//
// Deviation: the library renews a lock for which it has waited as soon as it has it, since the event may have been long on
// its way; here the master's answer is the event.
#pragma once

#include "sim/lock/lock.hpp"
#include "sim/lock/options.hpp"

namespace lockstep {

class WLock : public Lock {
 public:
  WLock(const LockOptions& options, const LockPlace& place) : options_(options), server_(place.nodes.front()) {}

  void begin(Client& client, LeaseHolder&) override { owner_ = client.new_owner_token(); }
  Task<AcquireResult> acquire(Client& client, Resource resource) override;
  Task<AcquireResult> extend(Client& client, Lease lease) override;
  Task<Outcome> release(Client& client, Lease lease) override;

 private:
  /// Step 2.
  LocalTime valid_until(Client& client, LocalTime sent) const {
    return (options_.validity_from == ValidityFrom::reply ? client.now(options_.clock) : sent) + options_.ttl;
  }

  const LockOptions& options_;
  NodeId server_;
  OwnerToken owner_{};
};

}  // namespace lockstep
