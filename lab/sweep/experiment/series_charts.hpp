// The figures that look inside the runs: a metric over time, the distribution of waits, and the grants of each client.
#pragma once

#include "lab/sweep/experiment/measures.hpp"

namespace lockstep::experiment {

/// A line for each point, and further charts where those are many. Needs: the measure is no summary.
std::vector<chart::Chart> series_charts_of(const SweepReport& report, const Measure& measure);

}  // namespace lockstep::experiment
