// Fencing tokens for any lock: with every grant comes a number that is larger than all before it.
//
// The token is fetched with INCR from a counter beside the lock, after the grant and before the caller may
// enter. The protected store refuses a write with a token smaller than one it has seen, so a client that
// was paused past its lease cannot overwrite its successor's work. It can still come first: a write with
// the old token is accepted until the successor has shown its own, which is why a careful holder raises the
// fence before it reads.
// Source: M. Kleppmann, "How to do distributed locking" (2016); INCR as the counter: redis.io.
#pragma once

#include <memory>

#include "sim/lock/lock.hpp"
#include "sim/lock/options.hpp"

namespace lockstep {

class Fenced : public LockWrapper {
 public:
  /// `keeps_own_token`: a lease that has a token already gets no other.
  Fenced(std::unique_ptr<Lock> lock, const LockOptions& options, const LockPlace& place, bool keeps_own_token = false)
      : LockWrapper(std::move(lock)), options_(options), place_(place), keeps_own_token_(keeps_own_token) {}

  Task<AcquireResult> acquire(Client& client, Resource resource) override;

 private:
  const LockOptions& options_;
  const LockPlace& place_;
  bool keeps_own_token_;
};

}  // namespace lockstep
