// Makes the moves of one run in a scenario that has another lock.
#pragma once

#include "lab/report/picture/recording.hpp"

namespace lockstep::schedule {

struct SameMoves {
  Scenario scenario;
  std::size_t left_out = 0;  ///< moves whose message or process it lacks
};

/// Adds the faults of `played` that `target` lacks. If the new lock never sends a move's command, the move waits for
/// the one that takes its place in the same acquire or release. Errors: RunError.
SameMoves with_same_moves(const picture::Recording& played, Scenario target);

}  // namespace lockstep::schedule
