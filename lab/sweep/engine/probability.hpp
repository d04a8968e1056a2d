// The "probability" expectations of a scenario: as many runs as it takes to decide each of them.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "lab/analysis/expectations.hpp"
#include "lab/analysis/verdict.hpp"
#include "lab/scenario/run.hpp"
#include "lab/sweep/engine/figures.hpp"

namespace lockstep {

/// In the order of the scenario; without such expectations nothing is run. The seeds are derived from that of
/// `options`, or the scenario's own. `caveats` are those of the scenario's own run: a fault that fires in these runs
/// is tested, whatever it did in that one.
std::vector<JudgedExpectation> judge_probabilities(const Scenario& scenario, const RunOptions& options,
                                                   std::size_t jobs, const std::function<bool()>& is_interrupted,
                                                   std::vector<analysis::Caveat>& caveats);

/// A claim that holds in identical runs has been tested once, however many they are.
void doubt_identical_runs(JudgedExpectation& judged, const PointFigures& figures, const Expectations& declared);

}  // namespace lockstep
