// Duplicates against recovery time: curves over the TTL for the lock in use, and a point for each other lock.
#pragma once

#include "extras/choose/advice.hpp"
#include "lab/report/chart/chart.hpp"

namespace lockstep::choose {

inline constexpr std::string_view tradeoff_legend =
    "Lower left is better; both axes are logarithmic. Lines join the TTLs tried with the lock in use; points below a "
    "line renew more often; single points are other locks. Bars are 95 % intervals of the sampling error. A point that "
    "would hide another stands beside its place, on a thin line. Locks that never recover are not drawn.";

struct TradeoffPlot {
  chart::Figure figure;
  std::vector<const Findings*> points;  ///< by cell; empty: no lock recovers, and there is no chart
};

TradeoffPlot tradeoff_plot(const JobSystem& system, const Advice& advice);
/// Empty if no lock recovers.
std::string tradeoff_svg(const JobSystem& system, const Advice& advice, float width);

}  // namespace lockstep::choose
