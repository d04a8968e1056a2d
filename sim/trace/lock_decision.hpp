// The numbers by which a built-in lock has accepted or discarded an attempt or a renewal. The digest does not cover
// them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "sim/kernel/true_time.hpp"
#include "sim/trace/ids.hpp"

namespace lockstep {

struct LockDecision {
  bool is_renewal = false;
  bool is_accepted = false;
  std::size_t votes = 0, voters = 0, needed = 0;  ///< no voters: it counts no votes
  std::optional<Duration> elapsed{};              ///< on its own clock, if it looks at that
  Duration validity{0};                           ///< what is left of the lease after `elapsed`

  // Set when it is recorded.
  ProcessId client{};
  Resource lock{};
  TrueTime at{};
  std::size_t fact = 0;  ///< the index of the next one
};

}  // namespace lockstep
