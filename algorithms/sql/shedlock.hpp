// ShedLock: a scheduled job runs on one machine at a time, and is skipped on the others.
//
//   lock      1. INSERT the lock's row, unless we know that there is one      one row: held
//             2. UPDATE it WHERE lock_until <= now                            one row: held; none: the job is skipped
//   unlock    UPDATE lock_until = now, or the end of lockAtLeastFor if that is later, WHERE locked_by is us
//   extend    UPDATE lock_until = now + lockAtMostFor WHERE locked_by is us AND lock_until > now
//
// Each statement has a transaction of its own (jdbc.hpp), so a machine that pauses before its COMMIT blocks the others. A
// statement or COMMIT that fails counts as "no row", except in unlock, which tries ten times. So after a failed INSERT the
// library believes in a row that may not exist, and only ever updates it; unless it gets no connection for the first UPDATE.
//
// Whose clock says "now"? By default that of the machine which runs the job, so that a machine whose clock is ahead
// takes locks that have not ended. With usingDbTime() it is the database's.
//
// lockAtLeastFor keeps the row for a while after a short job, so that a machine whose clock is behind does not find it
// free when its own clock comes to the job. It is counted by the same clock.
//
// Deviation: with usingDbTime() the database itself subtracts what the job took; here the machine does, by a clock that nobody
// sets. Older versions unlock WHERE name = LOCK, whoever has locked the row meanwhile.
// Source: lukas-krecan/ShedLock, README, StorageBasedLockProvider and JdbcTemplateStorageAccessor.
#pragma once

#include <vector>

#include "algorithms/sql/jdbc.hpp"
#include "sim/lock/lock.hpp"
#include "sim/lock/options.hpp"

namespace lockstep {

struct ShedLockOptions {
  Duration at_least{0};
};
extern const ObjectSettings shedlock_settings;

enum class ShedLockTime : std::uint8_t { client, database };

class ShedLock : public Lock {
 public:
  ShedLock(const LockOptions& options, const LockPlace& place, ShedLockTime time)
      : options_(options), jdbc_(place.nodes.front(), options.node_timeout), time_(time) {}

  Task<AcquireResult> acquire(Client& client, Resource resource) override;
  Task<Outcome> release(Client& client, Lease lease) override;
  Task<AcquireResult> extend(Client& client, Lease lease) override;

 private:
  /// What the library remembers of a lock: that its row is there, and since when lockAtLeastFor counts.
  struct Known {
    Resource lock{};
    LocalTime created{};  ///< when the lock was asked for, and not when it was granted
  };
  Known* known(Resource lock);
  /// What is left of lockAtMostFor: by the machine's clock it counts from the call, by the database's from the statement.
  Duration at_most(const Client& client, LocalTime created) const;

  const LockOptions& options_;
  sql::Jdbc jdbc_;
  ShedLockTime time_;
  OwnerToken locked_by_{};  // Deviation: it is the machine's name there; here each client is a machine of its own
  std::vector<Known> known_;
};

}  // namespace lockstep
