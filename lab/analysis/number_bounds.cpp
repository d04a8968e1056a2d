#include "lab/analysis/number_bounds.hpp"

#include <algorithm>

#include "lab/scenario/cost/costs.hpp"
#include "lab/scenario/format/number_bound.hpp"

namespace lockstep::analysis {
JudgedNumber judge_bound(const NumberExpectation& bound, const Metrics& metrics) {
  const std::optional<std::int64_t> value = metrics.value(bound.metric);
  if (!value) return {};
  const bool of_grants = holds(bound, static_cast<double>(*value));
  // A wait that has only just begun lowers a percentile, which proves nothing.
  const std::optional<CostMetric> cost = cost_metric(bound.metric);
  const std::int64_t at_least = cost ? metrics.costs()->value_with_unfinished(*cost).value_or(0) : 0;
  if (at_least > std::max<std::int64_t>(*value, 0) && holds(bound, static_cast<double>(at_least)) != of_grants)
    return {at_least, !of_grants, true};
  return {value, of_grants, cost && !cost->is_wait() && metrics.costs()->is_lower_bound(*cost)};
}

}  // namespace lockstep::analysis
