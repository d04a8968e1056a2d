// Redlock as RedLock.net has it.
//
//   CreateLock   up to three times, as published, with up to 400 ms in between; with a waitTime all that again after every
//                retryTime ("retry_delay")
//   timer        every half of the expiry, until the lock is disposed: extend it. A key that is gone is set again, whoever had
//                it in between (F7.R4; "lost_key")
//   IsAcquired   what the last turn of the timer has found, and not a look at a clock. So it may become false, and true again
//
// StackExchange.Redis has one connection to each server, and keeps it after a timeout.
// Deviation: its newer releases open another at a timeout if they have read nothing for four times the timeout.
// Source: samcook/RedLock.net, RedLock.cs, Lua/Extend.lua; StackExchange/StackExchange.Redis, PhysicalBridge.cs.
#pragma once

#include <vector>

#include "algorithms/redis/redlock.hpp"

namespace lockstep {

class RedLockNet : public Redlock {
 public:
  using Redlock::Redlock;
  void begin(Client&, LeaseHolder& holder) override { holder_ = &holder; }
  Task<AcquireResult> acquire(Client& client, Resource resource) override;
  Task<Outcome> release(Client& client, Lease lease) override;

 private:
  struct Timer {
    Resource lock;
    Task<void> turns;
  };
  Task<void> keep_alive(Client& client, Lease lease);

  LeaseHolder* holder_ = nullptr;
  std::vector<Timer> timers_;
};

}  // namespace lockstep
