// A Prometheus histogram or summary, and how each becomes a sample of durations.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "lab/measurements/formats.hpp"
#include "lab/measurements/prometheus_points.hpp"

namespace lockstep::measuring {

/// The points of one metric that have the same labels, apart from `le` or `quantile`.
struct MetricSeries {
  std::vector<const Point*> steps;  ///< buckets or quantiles
  std::optional<double> sum, count;
  const Point* maximum = nullptr;  ///< Micrometer's `_max`
};

struct PrometheusMetric {
  std::string name;
  bool is_histogram = false;
  std::map<Labels, MetricSeries> series;
};

/// Where a metric sets no limit to its longest observations, they are taken to last this long.
inline constexpr Duration unbounded_observation = std::chrono::hours(24);

/// Into how many equally likely intervals that many observations are divided.
std::uint64_t quantile_steps(double observations);

Sample sample_of_histogram(const PrometheusMetric& metric, Duration unit, Measured wanted, Problems& problems);
Sample sample_of_summary(const PrometheusMetric& metric, Duration unit, Problems& problems);

}  // namespace lockstep::measuring
