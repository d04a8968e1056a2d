// Hosts that each fire a period after their own last attempt. Nothing has to go wrong for the job to run too often, so
// the whole schedule is simulated. A duplicate is a further run within a period of one that was due.
#pragma once

#include "extras/choose/option.hpp"
#include "lab/scenario/run.hpp"

namespace lockstep::choose {

/// `number` chooses the phases.
Scenario scenario_out_of_phase(const JobSystem& system, const Option& option, std::uint64_t number);
double early_runs_a_month(const JobSystem& system, const Run& run);

}  // namespace lockstep::choose
