// An experiment's report for people: the answer, one table, the expectations, and what limits them.
#pragma once

#include "lab/report/console.hpp"
#include "lab/sweep/engine/figures.hpp"

namespace lockstep {

/// On a brief console the table has no intervals, and a sentence says how wide they are.
std::string experiment_page(const Console& console, const SweepReport& report);

/// The part of an HTML page from its beginning to the assumptions. `links` lead from each point to a run.
std::string experiment_html(const SweepReport& report, const std::vector<std::string>& links);

}  // namespace lockstep
