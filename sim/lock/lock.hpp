// What every lock can do, seen by the program that uses it.
//
// Every client has a lock object of its own, which lives as long as the client's program: it is made when the program
// starts, and made anew when the client comes back from a crash, which has destroyed all that the old one knew.
// No call of it outlives it, but any call, end() too, may be cancelled where it waits; after a shutdown, releases and
// another end() follow. So nothing may keep a pointer into a call's frame: see Waker.
//
// Most locks keep nothing in it. A lock that hangs on a session with its service (a lease that is kept alive, a
// connection, a watch) keeps the session there, opens it with the first acquire, or earlier, and runs what must go on
// beside the program as a Task that is a member:
//
//   keep_alive_ = keep_alive(client);   // ends when it returns, when the lock object is destroyed, or with reset()
//   keep_alive_.start();
#pragma once

#include <memory>
#include <optional>
#include <vector>

#include "sim/kernel/assert.hpp"
#include "sim/kernel/task.hpp"
#include "sim/model/client.hpp"
#include "sim/model/lease.hpp"
#include "sim/trace/terms.hpp"

namespace lockstep {

/// Where a lock's keys live, apart from how it locks.
struct LockPlace {
  std::vector<NodeId> nodes;  ///< whom to ask: each node, or one place that stands for several servers of which any may answer
  std::vector<Resource> counters;  ///< by lock number: the key that counts its fencing tokens
  bool has_failover = false;       ///< `nodes` are no fixed servers: the client finds the one that is in charge

  Resource counter_of(Resource lock) const { return counters.at(lock.value); }
};

/// How an attempt to acquire a lock, or to prolong a lease, ended: `co_return lease;` when it was granted, else
/// `co_return Outcome::no;` when it was refused, or Outcome::unknown when an answer is missing and the service may have
/// granted it all the same.
struct AcquireResult {
  AcquireResult(const Lease& granted) : outcome(Outcome::yes), lease(granted) {}
  AcquireResult(Outcome missed) : outcome(missed) {
    SIM_ASSERT(missed == Outcome::no || missed == Outcome::unknown, "a lock that is granted comes with its lease");
  }

  /// Most attempts of a crowd are refused: nothing is spent on a lease that they do not have.
  AcquireResult(const AcquireResult& other) : outcome(other.outcome) {
    if (granted()) std::construct_at(&lease, other.lease);
  }
  AcquireResult& operator=(const AcquireResult& other) {
    outcome = other.outcome;
    if (granted()) std::construct_at(&lease, other.lease);
    return *this;
  }

  bool granted() const { return outcome == Outcome::yes; }

  Outcome outcome;
  union {
    Lease lease;  ///< only if granted; else there is none to read
  };
};

/// The program that uses a lock, as the lock sees it: it is told what becomes of its leases beside its own calls.
/// Unless it says otherwise, a call is about all leases that the lock has granted to this client and not released.
class LeaseHolder {
 public:
  /// The session was kept alive: they last until then, on the client's clock.
  virtual void leases_extended(LocalTime valid_until) = 0;
  /// One lock was prolonged by itself, while others may not have been.
  virtual void lease_extended(Resource /*lock*/, LocalTime /*valid_until*/) {}
  /// They are over, whatever the client's clock says: a keep-alive was refused, or a watch event told of it.
  virtual void leases_lost() = 0;
  /// The service cannot be reached: they may last, or be over soon. More news will follow.
  virtual void leases_in_doubt() {}
  /// One lock could not be prolonged.
  virtual void lease_in_doubt(Resource /*lock*/) {}
  /// One lock is lost, while others may still be held.
  virtual void lease_lost(Resource /*lock*/) { leases_lost(); }
  /// The loss signal of one lock fires because the library can no longer watch it. It may still be held.
  virtual void lease_watch_failed(Resource lock) { lease_lost(lock); }
  /// They are lost with their transaction, and the program's own call fails with that error.
  virtual void leases_rolled_back() { leases_lost(); }

 protected:
  ~LeaseHolder() = default;
};

/// What a script or an adapter says about its lock.
struct Declaration {
  Terms terms;
  bool states_validity = false;  ///< of its last grant or renewal; otherwise that was assumed from the TTL
};

class Lock {
 public:
  virtual ~Lock() = default;

  /// The client's program starts. For locks with a session, which tell `holder` what becomes of it.
  virtual void begin(Client& client, LeaseHolder& holder);

  /// One attempt, without retries. Who waits for his turn in it waits no longer than Client::patience.
  virtual Task<AcquireResult> acquire(Client& client, Resource resource) = 0;

  /// Gives the lock back. yes: our record was removed (on a majority, where there are several nodes);
  /// no: it was not there any more; unknown: too few replies.
  virtual Task<Outcome> release(Client& client, Lease lease) = 0;

  /// Prolongs a lease. Granted: the lease with its new end; refused: it is not ours any more; unknown: nobody has said so,
  /// but it could not be prolonged either.
  virtual Task<AcquireResult> extend(Client& client, Lease lease);

  /// The client's program is done: a lock with a session closes it.
  virtual Task<void> end(Client& client);

  /// Asked once, after begin(). It lives as long as the lock. nullptr: the lock's row has its terms.
  virtual const Declaration* declaration() const { return nullptr; }
};

/// A lock that adds something to another one: what it does not override is done by that one.
class LockWrapper : public Lock {
 public:
  explicit LockWrapper(std::unique_ptr<Lock> lock) : lock_(std::move(lock)) {}

  void begin(Client& client, LeaseHolder& holder) override { lock_->begin(client, holder); }
  Task<AcquireResult> acquire(Client& client, Resource resource) override { return lock_->acquire(client, resource); }
  Task<Outcome> release(Client& client, Lease lease) override { return lock_->release(client, lease); }
  Task<AcquireResult> extend(Client& client, Lease lease) override { return lock_->extend(client, lease); }
  Task<void> end(Client& client) override { return lock_->end(client); }
  const Declaration* declaration() const override { return lock_->declaration(); }

 protected:
  std::unique_ptr<Lock> lock_;
};

}  // namespace lockstep
