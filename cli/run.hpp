// `lockstep run`, also in a program that has no sweeps.
#pragma once

#include "cli/common/commands.hpp"
#include "lab/report/many_runs.hpp"

namespace lockstep {

/// As experiment::add_many_runs().
using ManyRunsJudge = void (*)(Summary&, const Scenario&, const ManyRuns&);

/// Without `judge`, a file with a probability or an experiment gives `needs_sweeps`, before anything is printed.
Action add_run_with(CLI::App& app, const CommandContext& context, ManyRunsJudge judge);

}  // namespace lockstep
