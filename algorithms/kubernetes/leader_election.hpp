// Kubernetes leader election: client-go, tools/leaderelection, with a Lease object as the lock.
//
// The record names a holder and a lease duration. The API server compares its version with every write, refuses a write
// that is not based on the newest one, and knows nothing of time. Who wants to lead looks at the record again and again,
// and takes it over when it has not changed for the lease duration, by its own clock. So no two clocks are ever compared;
// but all must run at about the same rate.
//
//   TryAcquireOrRenew   1. if we lead and our lease has not run out, write the record anew, based on the version that we know;
//                          done, unless that is refused
//                       2. read the record
//                       3. if it has changed, remember it and when that was seen. If another holds it, and was seen to renew
//                          it within the lease duration that the record names: not now
//                       4. write our own name, based on the version that was read
//   acquire             try; the next try comes 2 to 4.4 s after the end of the last one
//   renew               after a success wait for a retry period, then try every retry period until it works, or until the
//                       renew deadline (10 s) has passed: then release, and only then stop leading
//   release             by default nothing: others wait for the lease duration. With ReleaseOnCancel write an empty name, within
//                       the renew deadline
//
// Durations by default: a lease of 15 s (`ttl`), of which the leader uses 2 s + 10 s after the answer to its last success.
// Another name in the record does not end its work sooner: it goes on trying, and working, until the deadline.
//
// Deviation: client-go refuses to start unless the lease is longer than the renew deadline.
//
// The package offers no fencing. The version with which the record was taken grows from holder to holder, though, and is
// the fencing token here.
#pragma once

#include <memory>
#include <vector>

#include "sim/lock/lock.hpp"
#include "sim/lock/options.hpp"

namespace lockstep {

/// ReleaseOnCancel, and what it writes over.
enum class ReleaseOnCancel : std::uint8_t {
  no,
  own_version,    ///< the version that we know; up to 1.33
  newest_version  ///< whatever is there, which is read first; since 1.34
};

/// For how long others wait that see the record unchanged.
enum class WaitFor : std::uint8_t {
  lease_in_record,  ///< as the leader says; since 1.27
  own_lease         ///< as they would say themselves; up to 1.26
};

/// What only this lock can be told.
struct ElectionOptions {
  Duration renew_deadline = 10s;
  Duration retry_period = 2s;
  ReleaseOnCancel release_on_cancel = ReleaseOnCancel::no;
  WaitFor others_wait_for = WaitFor::lease_in_record;
};
extern const ObjectSettings election_settings;  ///< of ElectionOptions

class LeaderElection : public Lock {
 public:
  LeaderElection(const LockOptions& options, const LockPlace& place)
      : options_(options), own_(options.own.as<ElectionOptions>()), server_(place.nodes.front()) {}

  void begin(Client& client, LeaseHolder& holder) override;
  Task<AcquireResult> acquire(Client& client, Resource resource) override;
  Task<Outcome> release(Client& client, Lease lease) override;

 private:
  struct Observed {  // what this client knows of one lock's record
    Resource lock;
    OwnerToken holder{};       // none: it is free
    Duration duration{0};      // for which the holder wants it
    std::int64_t version = 0;  // 0: there is no record
    LocalTime seen{};          // when it was seen to change
    Task<void> renewing;       // while we lead
    bool has_stopped = false;  // at the renew deadline, where the library has done its release already
  };

  Task<Outcome> try_acquire_or_renew(Client& client, Observed& record);
  Task<Outcome> write(Client& client, Observed& record);
  Task<void> renew(Client& client, Observed& record);
  Task<bool> renew_in_time(Client& client, Observed& record);
  Task<Outcome> give_back(Client& client, Observed& record);
  Task<Outcome> write_nobody(Client& client, Observed& record);
  bool is_valid(Client& client, const Observed& record) const {
    return record.holder && client.now(options_.clock) < record.seen + record.duration;
  }
  LocalTime leads_until(Client& client) const {
    return client.now(options_.clock) + own_.retry_period + own_.renew_deadline;
  }
  Observed& record_of(Resource lock);

  const LockOptions& options_;
  const ElectionOptions& own_;
  NodeId server_;
  LeaseHolder* holder_ = nullptr;
  OwnerToken identity_{};
  std::vector<std::unique_ptr<Observed>> records_;
};

}  // namespace lockstep
