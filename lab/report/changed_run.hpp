// A scenario that demonstrates a failure expects it. A user who removes that failure by a change has done well.
#pragma once

#include "lab/report/summary.hpp"
#include "lab/scenario/variation.hpp"

namespace lockstep {

/// Of the file or of its experiment. A declared caveat is none.
bool sets_expectation(const Change& change);

/// Whether a violation that the file expects is missing after these changes, so that the next function has anything to
/// do.
bool lacks_expected_violation(const Summary& changed, const std::vector<Change>& changes);

/// If the change has only removed violations, and the work still gets done, the expectations that described those no
/// longer fail. Any other expectation stays as it is. `run` is that of `scenario`, which `changed` summarises.
void excuse_removed_violations(Summary& changed, const Scenario& scenario, const Run& run, const Scenario& unchanged,
                               const std::vector<Change>& changes);

}  // namespace lockstep
