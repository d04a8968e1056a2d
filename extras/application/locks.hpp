// Locks in an application's traffic. A key is a lock if, without any fault, a process creates it on condition that it
// is absent, and a process that asked for it deletes it or its holder renews it. The traffic does not show what a
// process takes for a grant, so only the obligations `ownership`, `expiry` and `release` can be judged.
#pragma once

#include "extras/application/record.hpp"

namespace lockstep::application {

struct SeenLock {
  Duration ttl{0};          ///< zero: it has none
  bool is_released = true;  ///< by each holder that ends

  /// How long a run may have to wait for its expiry. None waits for more than ten years, so that no time overflows.
  Duration time_to_expiry() const { return ttl <= 24h * 3650 ? ttl : 0ns; }
  friend bool operator==(const SeenLock&, const SeenLock&) = default;
};
using SeenLocks = std::map<std::string, SeenLock>;

SeenLocks locks_in(const Test& test, const RunRecord& plain);
std::optional<Failure> broken_obligation(const Test& test, const SeenLocks& locks, const RunRecord& run);

}  // namespace lockstep::application
