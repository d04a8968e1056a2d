// All that a file expects: of its own run, of many seeds, and of its experiment. `run` begins with the first and
// `sweep` with the last, and each then judges the rest here, so that both give a file the same verdict.
#pragma once

#include <functional>

#include "lab/report/many_runs.hpp"
#include "lab/sweep/engine/figures.hpp"

namespace lockstep::experiment {

/// Adds the probabilities and the experiment to the summary of the file's own run. Errors: RunError.
void add_many_runs(Summary& summary, const Scenario& scenario, const ManyRuns& asked);

/// For SweepReport::own_run: the file's own run and its probabilities. `is_of_this_version`: the sweep's runs are.
/// Errors: RunError.
std::vector<JudgedExpectation> judge_own_run(const SweepPlan& plan, bool is_of_this_version, std::size_t jobs,
                                             const std::function<bool()>& should_stop);

}  // namespace lockstep::experiment
