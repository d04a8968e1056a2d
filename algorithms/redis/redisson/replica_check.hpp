// Redisson's check that a grant has reached a replica (checkLockSyncedSlaves), which is on by default except in a
// single-server configuration.
//
//   1. ask the master how many replicas are connected, unless that is cached
//   2. run the lock script
//   3. WAIT for that many replicas, for at most 1 s (slavesSyncTimeout). Any other count clears the cache
//   4. if there are replicas and none has acknowledged: unlock, back off, and go to 1; four retries at most
//
// So a master without replicas grants the lock, and one acknowledgement is enough however many replicas there are.
//
// Deviation: the library pipelines the script and the WAIT; here the WAIT costs a round trip. It also sends a WAIT
// after a refused attempt, a renewal and an unlock, which delays them and undoes nothing.
// Source: redisson/redisson, command/CommandAsyncService.java (syncedEval), connection/ServiceManager.java (execute).
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <utility>

#include "sim/lock/lock.hpp"
#include "sim/lock/options.hpp"

namespace lockstep {

inline bool checks_replicas(const LockOptions& options, const LockPlace& place) {
  return options.check_synced_replicas && place.has_failover && !options.wait;
}

/// Steps 1 and 3, for one master.
class ReplicaCheck {
 public:
  ReplicaCheck(const LockOptions& options, NodeId master) : options_(options), master_(master) {}

  /// False: the master did not answer.
  Task<bool> count_replicas(Client& client, Resource lock);
  /// no: there are replicas, and none has the grant; unknown: the master did not answer.
  Task<Outcome> confirm(Client& client, Resource lock);

 private:
  const LockOptions& options_;
  NodeId master_;
  std::optional<std::int64_t> replicas_;
};

/// All steps, around a lock on one master.
class ReplicaChecked : public LockWrapper {
 public:
  /// `has_owner`: a release is harmless on a master that never saw the grant. That of RSemaphore adds a permit.
  ReplicaChecked(std::unique_ptr<Lock> lock, const LockOptions& options, NodeId master, bool has_owner)
      : LockWrapper(std::move(lock)), check_(options, master), has_owner_(has_owner) {}

  Task<AcquireResult> acquire(Client& client, Resource resource) override;

 private:
  ReplicaCheck check_;
  bool has_owner_;
};

}  // namespace lockstep
