// `lockstep run`, also in a program that has no sweeps.
#pragma once

#include "sim/analysis/expectations.hpp"
#include "sim/analysis/verdict.hpp"
#include "sim/program/common/commands.hpp"

namespace lockstep {

/// As judge_probabilities().
using ProbabilityJudge = std::vector<JudgedExpectation> (*)(const Scenario&, const RunOptions&, std::size_t,
                                                            const std::function<bool()>&,
                                                            std::vector<analysis::Caveat>&);

/// Without `judge`, a scenario that expects a probability gives `needs_sweeps`, before anything is printed.
Action add_run_with(CLI::App& app, const CommandContext& context, ProbabilityJudge judge);

}  // namespace lockstep
