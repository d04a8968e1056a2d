// What kept a holder from renewing or finishing in time.
#pragma once

#include "lab/analysis/cause/cause_index.hpp"

namespace lockstep::exports {

/// When the lease had last expired by `at` on its holder's clock, or was reported lost.
std::optional<TrueTime> lapse_before(const Hold& hold, TrueTime at);

/// A holder whose lease or session ended at `expired`, and which was still in the critical section at `at`.
class LateHolder {
 public:
  LateHolder(const CauseIndex& run, const Hold& hold, TrueTime expired, TrueTime at);

  /// The fault that kept the holder from renewing or finishing in time, if any did.
  std::optional<Cause> any_fault() const;
  /// The holder's clock lost time, so it misjudged its lease or its timers fired late.
  std::optional<Cause> slow_clock(Duration at_least) const;
  /// The holder's clock gained time, so it gave up a lease that it would have renewed.
  std::optional<Cause> fast_clock() const;
  Cause cause() const;
  /// Whether it depends on reaching the servers to keep the lock.
  bool renews() const;

 private:
  /// A further acquire or release, without which the holder would have left in time.
  std::optional<Evidence> inner_call() const;
  /// Requests that name no lock may be those of another lock.
  bool surely_renews() const;
  ClockKind clock() const { return run_.trace.facts()[hold_.grant_fact].clock; }
  bool is_at_store(const Disturbance& fault) const;
  Disturbances needed_faults() const;
  Cause because_of(const Disturbance& fault) const;
  /// Its first request to a server that a fault delayed or broke, from the last renewal on.
  std::optional<Evidence> first_disturbed_request() const;
  /// Whether the holder would have finished in time without this delay. Ordinary latency is not blamed.
  bool explains_delay(Duration delay) const;
  Evidence expiry() const;
  /// A lock's loss signal may come before or after the expiry.
  bool is_reported() const { return std::count(hold_.not_extended.begin(), hold_.not_extended.end(), expired_) > 0; }
  const char* end_verb() const { return is_reported() ? " was reported lost" : " expired"; }

  std::string ending() const;
  Evidence late_return() const;
  Cause late_grant() const;
  std::optional<Cause> store_wait() const;

  const CauseIndex& run_;
  const Hold& hold_;
  ProcessId who_;
  TrueTime expired_, at_, taken_;
  TrueTime since_;  // when it sent the request that began or last renewed the lease
};

}  // namespace lockstep::exports
