#include "sim/analysis/number_bounds.hpp"

#include <algorithm>

#include "sim/scenario/format/number_bound.hpp"

namespace lockstep::analysis {
namespace {

/// Zero for another metric.
std::int64_t latency_with_unfinished(std::string_view metric, const Run& run) {
  constexpr std::pair<std::string_view, int> percents[] = {{"acquire_latency.p50", 50},
                                                           {"acquire_latency.p90", 90},
                                                           {"acquire_latency.p99", 99},
                                                           {"acquire_latency.max", 100}};
  for (const auto& [name, percent] : percents) {
    if (name != metric) continue;
    std::vector<std::int64_t> waits;
    for (const Acquisition& one : run.history.acquisitions()) {
      const bool is_acquire = run.trace.facts()[one.started.fact].kind == FactKind::acquire_started;
      if (one.granted || (is_acquire && !one.refused)) waits.push_back((one.wait_ended.at - one.started.at).count());
    }
    std::sort(waits.begin(), waits.end());
    return percentile(waits, percent);
  }
  return 0;
}

}  // namespace

JudgedNumber judge_bound(const NumberExpectation& bound, const Metrics& metrics, const Run& run) {
  const std::optional<std::int64_t> value = metrics.value(bound.metric);
  if (!value) return {};
  const bool of_grants = holds(bound, static_cast<double>(*value));
  // A wait that has only just begun lowers a percentile, which proves nothing.
  const std::int64_t at_least = latency_with_unfinished(bound.metric, run);
  if (at_least > std::max<std::int64_t>(*value, 0) && holds(bound, static_cast<double>(at_least)) != of_grants)
    return {at_least, !of_grants, true};
  return {value, of_grants};
}

}  // namespace lockstep::analysis
