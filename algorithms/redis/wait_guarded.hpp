// WAIT after the grant, around any lock: held only if so many replicas have confirmed that they have it too.
//
//   1. acquire, as the lock does it (SET key token NX PX ttl)
//   2. WAIT k timeout
//   3. fewer than k: give it back (compare-and-delete), and report failure
//
// A master that dies takes a grant along that no replica has received; WAIT narrows that window, and does not close
// it. It undoes nothing: the key stays on the master until step 3 has removed it. And the replica that confirmed need
// not be the one that is promoted, unless k counts them all; then a single replica that is down stops the lock.
// Source: redis.io, WAIT. Redisson's own check is in redisson/replica_check.hpp.
//
// Several nodes (Redlock on groups): a majority of them must have k replicas each that confirm.
// A renewal is not confirmed.
//
// With the option "waitaof", WAITAOF follows or replaces step 2: the grant has to be in an fsynced AOF.
#pragma once

#include <memory>
#include <vector>

#include "sim/lock/lock.hpp"
#include "sim/lock/options.hpp"

namespace lockstep {

class WaitGuarded : public LockWrapper {
 public:
  WaitGuarded(std::unique_ptr<Lock> lock, const LockOptions& options, std::vector<NodeId> nodes)
      : LockWrapper(std::move(lock)), options_(options), nodes_(std::move(nodes)) {}

  Task<AcquireResult> acquire(Client& client, Resource resource) override;

 private:
  const LockOptions& options_;
  std::vector<NodeId> nodes_;
};

}  // namespace lockstep
