// The lock of etcd's own client library (clientv3/concurrency, Mutex), which `etcdctl lock` uses too.
//
// A lock is a prefix, and each client that wants it has a key of its own under it, which ends with the client's session.
//
//   Lock     1. create our key unless it is there, and read the oldest key under the prefix, in one transaction
//            2. if the oldest is ours, we hold the lock
//            3. otherwise find the youngest key that is older than ours and wait until it is deleted; again until there is
//               none. So clients are served in the order in which they came, and a release wakes up one of them
//            4. look at our own key again: if it is gone, our session has ended while we waited (since version 3.5)
//            5. when the context has ended while we waited, delete our key; without any waiting this is TryLock
//   Unlock   delete our key
//
// No call has a deadline but that of the program's context: the acquire's timeout, and node_timeout for each call.
//
// Without step 4, as in version 3.4, a client whose session ended while it waited believes that it holds the lock,
// together with the one whose turn it is (etcd issue 11456).
//
// The create revision of our key grows from holder to holder: it is the fencing token.
#pragma once

#include "algorithms/etcd/session.hpp"

namespace lockstep {

enum class AfterWait : std::uint8_t {
  trust,  ///< 3.4: all older keys are gone, so the lock is ours
  look    ///< 3.5: step 4
};

class EtcdMutex : public Lock {
 public:
  EtcdMutex(const LockOptions& options, const LockPlace& place, AfterWait after_wait)
      : options_(options), member_(place.nodes.front()), after_wait_(after_wait), session_(options, member_) {}

  void begin(Client&, LeaseHolder& holder) override { session_.begin(holder); }
  Task<AcquireResult> acquire(Client& client, Resource resource) override;
  Task<Outcome> release(Client& client, Lease lease) override;
  Task<void> end(Client& client) override { return session_.close(client); }

 private:
  /// Step 3. yes: no older key is left; no: the time is over; unknown: etcd does not answer.
  Task<Outcome> wait_for_older_keys(Client& client, Resource resource, std::int64_t created);

  const LockOptions& options_;
  NodeId member_;
  AfterWait after_wait_;
  EtcdSession session_;
};

}  // namespace lockstep
