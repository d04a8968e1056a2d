// A run that ends during a critical section may end just before its violation. Repeating it with more time tells.
#pragma once

#include "lab/analysis/failure.hpp"

namespace lockstep::analysis {

struct LongerRun {
  CheckSet missed{};  ///< the safety checks that only the longer run violates
  Duration duration{0};
  bool is_unfinished = false;  ///< a holder whose lease has expired did not finish even then
};

/// Repeats `ended` until its last holders have left their critical sections. Does nothing if the end interrupted none.
LongerRun run_until_holders_finish(const Scenario& scenario, const Run& ended);

}  // namespace lockstep::analysis
