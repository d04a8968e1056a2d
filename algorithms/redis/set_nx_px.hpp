// SET key value NX PX ttl on one node, with the three ways to give it back.
//
//   acquire   SET key <random> NX PX ttl        OK: held
//   release   blind:               DEL key
//             get, then delete:    GET key; if the value is ours, DEL key
//             compare and delete:  the published script, which does both in one step
//   extend    the published script: if the value is ours, PEXPIRE key ttl
//
// A blind DEL removes whatever lock is there, so one overrun frees the next client's lock, and from then on
// every release frees somebody else's. GET then DEL leaves a round trip in between. The script removes only
// our own record, but no release can help a client that went on working after its TTL had ended.
// Source: redis.io, "Distributed Locks with Redis" (correct implementation with a single instance), and SET.
#pragma once

#include "sim/lock/attempts.hpp"
#include "sim/lock/lock.hpp"
#include "sim/lock/options.hpp"

namespace lockstep {

enum class ReleaseBy : std::uint8_t { blind_delete, get_then_delete, compare_and_delete };

/// What becomes of a key that may have been set, when no answer has come.
enum class AfterNoAnswer : std::uint8_t {
  release,
  leave,
  repeat  ///< as redis-py 8: any command is sent again, ten times at most; then the key is left
};

class SetNxPx : public Lock {
 public:
  SetNxPx(const LockOptions& options, const LockPlace& place, ReleaseBy release_by,
          AfterNoAnswer after_no_answer = AfterNoAnswer::release)
      : options_(options),
        node_(place.nodes.front()),
        release_by_(release_by),
        after_no_answer_(after_no_answer),
        lasts_(options.ttl == LockOptions::no_ttl) {}

  Task<AcquireResult> acquire(Client& client, Resource resource) override;
  Task<Outcome> release(Client& client, Lease lease) override;
  Task<AcquireResult> extend(Client& client, Lease lease) override;

 private:
  bool repeats_after(const Reply& reply) const;
  Task<Reply> repeat(Client& client, Request request);
  LocalTime end_of_validity(LocalTime sent, LocalTime answered) const;
  Request renewal_of(const Lease& lease) const;

  const LockOptions& options_;
  NodeId node_;
  ReleaseBy release_by_;
  AfterNoAnswer after_no_answer_;
  bool lasts_;  // without PX: until somebody deletes it
  Attempts attempts_;
};

}  // namespace lockstep
