// Why the costs of one run or of many may not be those of the workload that the scenario describes.
#pragma once

#include "sim/analysis/caveat_evidence.hpp"
#include "sim/analysis/verdict.hpp"
#include "sim/scenario/cost/load.hpp"

namespace lockstep::analysis {

/// `length`: of each run. `needs_lasting_work`: a metric is asked for that a workload's early end distorts.
std::vector<Caveat> caveats_of_load(const Scenario& scenario, const Expectations& expect, const cost::Load& load,
                                    Duration length, bool needs_lasting_work);

/// Whether an outage that the end of a run interrupts could still break this bound, and no other caveat would say so.
bool needs_end_of_outage(const NumberExpectation& bound, const Scenario& scenario);
/// For such a bound, if Load::ended_in_outage.
Caveat caveat_of_unfinished_outage(const Expectations& expect);

/// All of these, of one run.
std::vector<Caveat> caveats_of_load(const Scenario& scenario, const Run& run);

}  // namespace lockstep::analysis
