// A hold count in the client's memory, around a lock whose service knows nothing of it.
#pragma once

#include <cstdint>
#include <memory>
#include <utility>
#include <vector>

#include "sim/lock/lock.hpp"

namespace lockstep {

/// What a holder's further acquire sends to the service.
enum class OnReentry : std::uint8_t {
  nothing,  ///< so it succeeds even if the lock was lost
  renew,
};

class Reentrant : public LockWrapper {
 public:
  Reentrant(std::unique_ptr<Lock> lock, OnReentry on_reentry) : LockWrapper(std::move(lock)), on_reentry_(on_reentry) {}

  Task<AcquireResult> acquire(Client& client, Resource resource) override;
  /// Only the last release reaches the service.
  Task<Outcome> release(Client& client, Lease lease) override;

 private:
  struct Hold {
    Lease lease;
    std::int64_t count = 1;
  };
  std::vector<Hold>::iterator find(Resource resource);

  OnReentry on_reentry_;
  std::vector<Hold> holds_;
};

}  // namespace lockstep
