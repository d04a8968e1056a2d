// The lock of Consul's Go client (api/lock.go), which `consul lock` uses too.
//
// A lock is a key that belongs to a session, or to none.
//
//   Lock     1. open a session, which is renewed in the background
//            2. read the key, and wait while it belongs to a session
//            3. acquire the key for our own session
//            4. refused: another was quicker, or there is a lock-delay. Read the key again: if it belongs to no session, a
//               lock-delay is in force. Nothing tells us when it ends, so wait 5 s. Go to 2
//            5. from here on watch the key, without a timeout: when it is not our session's any more, or the request fails,
//               a channel is closed. In a silent partition it stays open. The program need not look at it
//   Unlock   release the key
//
// With LockTryOnce it does not go on with 2 and 4 when LockWaitTime is over.
//
// The lock-delay is what tells Consul from other services: when a session ends while it has a lock, nobody gets that for
// another 15 s, so that what its client still has under way can arrive. A lock that is released is free at once.
//
// A key counts its acquisitions. This number (LockIndex), with the names of key and session, is the "sequencer" that a
// store can check; it is the fencing token here.
//
// Deviation: all locks of a client share one session, as with LockOptions.Session, and it lasts as long as its program.
#pragma once

#include <vector>

#include "algorithms/consul/session.hpp"

namespace lockstep {

class ConsulLock : public Lock {
 public:
  ConsulLock(const LockOptions& options, const LockPlace& place)
      : options_(options), server_(place.nodes.front()), session_(options, server_) {}

  void begin(Client&, LeaseHolder& holder) override;
  Task<AcquireResult> acquire(Client& client, Resource resource) override;
  Task<Outcome> release(Client& client, Lease lease) override;
  Task<void> end(Client& client) override { return session_.close(client); }

 private:
  struct Watch {
    Resource lock;
    Task<void> watching;
  };

  Task<void> watch(Client& client, Resource resource, OwnerToken session);

  const LockOptions& options_;
  NodeId server_;
  ConsulSession session_;
  LeaseHolder* holder_ = nullptr;
  std::vector<Watch> watches_;  // of the locks that it has
};

}  // namespace lockstep
