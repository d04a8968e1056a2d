// What a sweep finds out by repeating one of its runs: what the end of the run hides, and its caveats.
#pragma once

#include "lab/sweep/engine/tally.hpp"

namespace lockstep {

/// Counts in `after` what changes if the last holders of `ended` may finish.
void count_longer_run(const Scenario& scenario, const Run& ended, AfterEnd& after);

/// The evidence of this run; nothing if it is not in the sample. `earlier` is that of earlier replications.
std::optional<analysis::CaveatEvidence> sampled_evidence(const Scenario& scenario, const Run& run,
                                                         std::uint64_t replication,
                                                         const analysis::CaveatEvidence& earlier);

}  // namespace lockstep
