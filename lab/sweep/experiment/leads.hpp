// Which variant leads in a metric, and by how much. Variants share their seeds, so their differences are paired.
#pragma once

#include "lab/sweep/experiment/measures.hpp"

namespace lockstep::experiment {

/// For each point, the baseline's with the same parameters: that of the file's "baseline", or else of the first
/// variant. Nothing for the baseline's own, and where it has none.
std::vector<std::optional<std::size_t>> baseline_points(const SweepReport& report);

/// Of the question with this index: the point's value minus the other's. Nothing: one of them has none.
std::optional<Pooled> difference_between(const SweepReport& report, std::size_t point, std::size_t other,
                                         std::size_t question);

/// "+2.1/s (+1.7/s to +2.5/s)".
std::string difference_text(const Pooled& difference, MetricUnit unit);

/// "Redis leads with 90.8/s, 3.6/s more than Redlock (2.9/s to 4.3/s)". Needs: the measure is a metric without a bound,
/// and `points` are those that have a value, at least one.
std::string lead_words(const SweepReport& report, const Measure& measure, const std::vector<std::size_t>& points);

}  // namespace lockstep::experiment
