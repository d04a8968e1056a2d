// The charts of a sweep: bars for variants and for words, curves for one numeric parameter, heat maps for two.
#pragma once

#include <functional>
#include <span>

#include "lab/sweep/experiment/measures.hpp"

namespace lockstep::experiment {

/// One chart, or a heat map for each variant and each combination of further parameters. Cell::point is the number of
/// a point. The report may be incomplete.
std::vector<chart::Chart> charts_of(const SweepReport& report, const Measure& measure);

/// The same with other cells than those of cell_of().
std::vector<chart::Chart> charts_of(const SweepReport& report, const Measure& measure,
                                    const std::function<chart::Cell(std::size_t point)>& cell_at);

struct MeasuredFigure {
  chart::Figure figure;
  std::vector<Measure> measures;  ///< of each chart
};
/// With the experiment's title, and a footnote on runs and intervals.
MeasuredFigure figure_of(const SweepReport& report, std::span<const Measure> measures);

}  // namespace lockstep::experiment
