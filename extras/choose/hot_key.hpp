// One key that all requests contend for: the throughput limit of its lock, the queue in front of it, and an atomic
// decrement as the alternative. These runs have no faults.
#pragma once

#include "extras/choose/trials.hpp"

namespace lockstep::choose {

/// Errors: UnsupportedOption.
Load load_of(const JobSystem& system, const Option& option, std::uint64_t effort);

/// The system's clients decrement a stock in an in-memory store, without a lock, until it is sold out.
struct AtomicDecrement {
  double throughput = 0;  ///< a second
  std::int64_t stock = 0;
  std::int64_t sold = 0;
};
AtomicDecrement try_atomic_decrement(const JobSystem& system);

}  // namespace lockstep::choose
