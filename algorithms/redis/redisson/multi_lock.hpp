// Redisson's RedissonMultiLock and RedissonRedLock: an RLock on every server, taken one after the other.
//
//   tryLock(wait, lease)
//     1. on one server after the other: take the RLock there, and wait for it if another has it: a MultiLock for as long as
//        there is time, a RedLock for an equal share of it
//     2. a MultiLock needs them all, a RedLock a majority. One refusal too many: unlock those that we have, and begin anew at
//        once; the time is over: unlock them, and that is all
//     3. with a lease: until here each lock was taken for twice the waiting time. Now PEXPIRE each of them to the lease,
//        whoever's it is, and whatever the answer (F7.R5). Without a lease: the watchdog keeps them
//   tryLock()  asks each server once
//   lock()     tryLock again and again, each time for 1.5 s per server; with a lease for a random time that depends on it
//   unlock()   a RedLock unlocks all of them at once. A MultiLock unlocks one after the other, and the first that fails ends
//              it: those behind it stay locked, and the watchdog keeps them
//
// Nothing measures how long the votes took against how long they last, and nobody is told when the lock ends. The authors
// advise against RedissonRedLock by now.
// Source: redisson/redisson, RedissonMultiLock.java, RedissonRedLock.java.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "algorithms/redis/redisson/notified_wait.hpp"
#include "algorithms/redis/redisson/replica_check.hpp"
#include "algorithms/redis/redisson/watchdog.hpp"
#include "sim/service/settings.hpp"

namespace lockstep {

struct RedissonMultiOptions {
  bool gives_lease = false;
  std::optional<Duration> wait_time;  ///< none: that of lock()
};
extern const ObjectSettings redisson_multi_settings;  ///< of RedissonMultiOptions

/// Of the servers: a MultiLock needs all, a RedLock more than half.
enum class Needs : std::uint8_t { all, majority };

class RedissonMultiLock : public Lock {
 public:
  RedissonMultiLock(const LockOptions& options, const LockPlace& place, Needs needs)
      : options_(options),
        own_(options.own.as<RedissonMultiOptions>()),
        nodes_(place.nodes),
        needs_all_(needs == Needs::all),
        needed_(needs_all_ ? nodes_.size() : nodes_.size() / 2 + 1),
        wait_(options),
        watchdog_(options) {
    if (checks_replicas(options, place))
      for (const NodeId node : nodes_) replica_checks_.emplace_back(options, node);
  }

  void begin(Client& client, LeaseHolder& holder) override;
  Task<AcquireResult> acquire(Client& client, Resource resource) override;
  Task<Outcome> release(Client& client, Lease lease) override;

 private:
  /// How long one tryLock lasts.
  Duration wait_time(Client& client) const;
  /// Steps 1 and 2. Those that we have in the end; none: refused.
  Task<std::vector<NodeId>> take(Client& client, Resource resource, Duration wait_time);
  /// The RLock of the server with this index. Deviation: a grant that no replica has is not retried on that server.
  Task<Outcome> take_one(Client& client, std::size_t index, Request lock, Duration longest);
  /// All at once. How many had it.
  Task<std::size_t> unlock(Client& client, Resource resource, std::vector<NodeId> locks);
  /// One after the other. How many had it before the first that has not.
  Task<std::size_t> unlock_in_turn(Client& client, Resource resource);

  const LockOptions& options_;
  const RedissonMultiOptions& own_;
  const std::vector<NodeId>& nodes_;
  bool needs_all_;
  std::size_t needed_;
  OwnerToken owner_;
  NotifiedWait wait_;
  RedissonWatchdog watchdog_;
  std::vector<ReplicaCheck> replica_checks_;  // by server; empty: there is no check
  Task<void> forgetting_;  // nobody waits for that
};

}  // namespace lockstep
