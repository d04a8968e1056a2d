// Redisson's watchdog: one task for all locks of a process, which prolongs them for as long as the process lives.
//
// It begins with the first lock, and turns every third of the lease: with 30 s, 10 s after the last turn was done. A lock that
// comes in between is prolonged for the first time at the next turn. It counts the holds that this process knows of, and every
// unlock takes one away, whatever the server answers. When the server says that a lock is not ours any more, it
// is forgotten, and nobody is told (issue 4698). It stops with the last unlock, and begins anew with the next lock.
// A renewal without an answer is sent again, as command.hpp says.
// Deviation: each server of a multi-lock has a watchdog of its own; here one serves all, and stops resending once enough
// of them have renewed. Also, the library renews up to 100 locks in one script, and the timer of a stopped watchdog still
// fires, so a lock taken soon after may be renewed earlier than here.
// Source: redisson/redisson, renewal/LockRenewalScheduler.java, RenewalTask.java, LockTask.java.
#pragma once

#include <vector>

#include "sim/lock/lock.hpp"
#include "sim/lock/options.hpp"

namespace lockstep {

class RedissonWatchdog {
 public:
  explicit RedissonWatchdog(const LockOptions& options) : options_(options) {}

  void begin(LeaseHolder& holder) { holder_ = &holder; }
  /// `renew`: the script that prolongs the lock. It lasts while so many of `nodes` have it.
  void keep(Client& client, const std::vector<NodeId>& nodes, std::size_t needed, const Request& renew);
  /// One hold less; with the last one the lock is left alone.
  void release(Resource lock);

 private:
  struct Entry {
    std::vector<NodeId> nodes;
    std::size_t needed;
    Request renew;
    int holds = 1;
  };
  Entry* find(Resource lock);
  void forget(Resource lock);
  Task<void> turn(Client& client);
  Task<void> renew(Client& client, const Entry& entry);

  const LockOptions& options_;
  LeaseHolder* holder_ = nullptr;
  std::vector<Entry> entries_;
  Task<void> turning_;
};

}  // namespace lockstep
