// Curator's semaphore: so many clients at once, each with a lease.
//
//   Acquire  1. get the mutex under "locks": one at a time looks for a free lease
//            2. create a node under "leases", sequential and ephemeral
//            3. getChildren on "leases", with a watch
//            4. if there are no more of them than leases, ours is one; otherwise wait until the list changes, and go to 3
//            5. give the mutex back
//   Return   delete our node
//
// Source: apache/curator, InterProcessSemaphoreV2.java.
#pragma once

#include "algorithms/semaphore_options.hpp"
#include "algorithms/zookeeper/mutex.hpp"

namespace lockstep {

class CuratorSemaphore : public Lock {
 public:
  CuratorSemaphore(const LockOptions& options, std::shared_ptr<ZooKeeperSession> session)
      : permits_(options.own.as<SemaphoreOptions>().permits),
        session_(session),
        mutex_(std::move(session), zookeeper::Part::turn) {}

  void begin(Client&, LeaseHolder& holder) override {
    holder_ = &holder;
    session_->begin(holder);
  }
  Task<AcquireResult> acquire(Client& client, Resource resource) override;
  Task<Outcome> release(Client& client, Lease lease) override;
  Task<void> end(Client& client) override { return session_->close(client); }

 private:
  /// Steps 3 and 4. no: our lease is gone, with its session or since we have waited long enough.
  Task<Outcome> wait_for_permit(Client& client, Resource resource, OwnerToken session, OwnerToken name,
                                std::int32_t number);
  /// Once the program has the lease.
  Task<void> report_lost(Client& client, Resource resource);

  std::int64_t permits_;
  std::shared_ptr<ZooKeeperSession> session_;
  ZooKeeperMutex mutex_;
  LeaseHolder* holder_ = nullptr;
  Task<void> reporting_;
};

}  // namespace lockstep
