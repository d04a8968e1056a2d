// The charts of a sweep's HTML page, as SVG: a curve for one numeric parameter, bars for one of words, a heat map for two.
// lab/report/chart paints them. Every number in them is in the table too.
#pragma once

#include <string>
#include <vector>

#include "lab/sweep/engine/figures.hpp"

namespace lockstep {

/// How often the check finds something, over the only varied parameter. `links` are where each point leads to, empty
/// for nowhere.
/// Needs: one variation, a link for each point.
std::string probability_curve(const SweepReport& report, std::size_t check, const std::vector<std::string>& links);

/// The wait for the lock, median and 99th percentile, over the only varied parameter.
/// Needs: one variation.
std::string wait_curve(const SweepReport& report);

/// How often the check finds something, over two varied parameters: the first downwards, the second to the right.
/// Needs: two variations, a link for each point.
std::string heat_map(const SweepReport& report, std::size_t check, const std::vector<std::string>& links);

/// Shares of the runs as bars beside each other, one or two for each label, with their intervals.
struct ShareBars {
  std::string label;
  std::vector<Estimate> shares;
};
std::string share_bars(std::string_view title, const std::vector<ShareBars>& bars);

}  // namespace lockstep
