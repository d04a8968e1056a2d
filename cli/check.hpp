// `lockstep check` in the whole program, which can also search an exercise's fault model.
#pragma once

#include <string>
#include <vector>

#include "cli/common/commands.hpp"
#include "lab/sweep/engine/experiment.hpp"
#include "lab/teach/exercise/assessment.hpp"

namespace lockstep {

/// Errors: RunError.
using FaultModelCheck = grading::ExerciseCheck (*)(const grading::Exercise&);

using ExperimentPlanner = PlannedExperiment (*)(const Json& values, const std::string& file,
                                                const LockCommand& command);

/// Without `search` or `plan`, a file that needs it gives `needs_sweeps`, before anything is printed.
Action add_check_with(CLI::App& app, const CommandContext& context, FaultModelCheck search, ExperimentPlanner plan);
Action add_check_with_search(CLI::App& app, const CommandContext& context);

}  // namespace lockstep
