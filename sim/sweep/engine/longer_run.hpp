// A run that ends during a critical section may end just before its violation. Repeating it with more time tells.
#pragma once

#include "sim/sweep/engine/tally.hpp"

namespace lockstep {

/// Repeats `ended` until its last holders have left their critical sections, and counts what that changes in
/// `tally.after_end`. Does nothing if the end interrupted no holder.
void count_longer_run(const Scenario& scenario, const Run& ended, Tally& tally);

}  // namespace lockstep
