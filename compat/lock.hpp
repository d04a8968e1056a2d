// Deprecated: algorithms/lock.hpp of 2f03d8b, where acquire and extend yield std::optional<Lease>.
//
// One class cannot have both result types, so the macro at the end makes `Lock` mean the old class in what follows.
// Of today's headers, those that mention Lock must be included before.
#pragma once

#include <optional>

#include "algorithms/registry.hpp"
#include "sim/lock/lock.hpp"
#if __has_include(<lockstep/lockstep.hpp>)
#include <lockstep/lockstep.hpp>
#endif

namespace lockstep {

class OldLock {
 public:
  virtual ~OldLock() = default;
  virtual Task<std::optional<Lease>> acquire(Client& client, Resource resource) = 0;
  virtual Task<Outcome> release(Client& client, Lease lease) = 0;
  virtual Task<std::optional<Lease>> extend(Client&, Lease) { co_return std::nullopt; }
};

/// An old lock as one of today, for register_lock. It cannot tell a timeout from a refusal, so both count as refused.
template <class Old>
class OldLockAdapter : public Lock {
 public:
  OldLockAdapter(const LockOptions& options, const LockPlace& place) : lock_(options, place) {}

  Task<AcquireResult> acquire(Client& client, Resource resource) override {
    return result_of(lock_.acquire(client, resource));
  }
  Task<Outcome> release(Client& client, Lease lease) override { return lock_.release(client, lease); }
  Task<AcquireResult> extend(Client& client, Lease lease) override { return result_of(lock_.extend(client, lease)); }

 private:
  static Task<AcquireResult> result_of(Task<std::optional<Lease>> attempt) {
    const std::optional<Lease> lease = co_await std::move(attempt);
    if (lease) co_return *lease;
    co_return Outcome::no;
  }

  Old lock_;
};

}  // namespace lockstep

#define Lock OldLock
