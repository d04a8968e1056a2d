// All that a file expects: of its own run, of many seeds, and of its experiment. `run` begins with the first and
// `sweep` with the last, and each then judges the rest here, so that both give a file the same verdict.
#pragma once

#include <functional>

#include "lab/report/many_runs.hpp"
#include "lab/sweep/engine/figures.hpp"

namespace lockstep::experiment {

/// Adds the probabilities and the experiment to the summary of the file's own run. Errors: RunError.
void add_many_runs(Summary& summary, const Scenario& scenario, const ManyRuns& asked);

/// Adds the file's own run and its probabilities to a sweep's report. Errors: RunError.
void add_own_run(SweepReport& report, std::size_t jobs, const std::function<bool()>& is_interrupted);

}  // namespace lockstep::experiment
