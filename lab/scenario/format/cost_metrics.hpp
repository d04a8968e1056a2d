// The names of the metrics that are derived from a run's acquires. lab/scenario/cost/ measures them.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "lab/scenario/format/vocabulary.hpp"

namespace lockstep {

struct CostMetric {
  enum class Kind : std::uint8_t {
    throughput,
    fairness,
    messages_per_grant,
    longest_outage,
    makespan,
    mean_wait,
    wait_percentile,
    served
  };
  static constexpr std::int64_t all = 1'000'000'000;

  Kind kind{};
  std::int64_t rank = 0;  ///< of a percentile, in billionths; `all` is the maximum
  Duration deadline{0};   ///< of `served`

  bool is_wait() const { return kind == Kind::mean_wait || kind == Kind::wait_percentile; }
  MetricUnit unit() const;
  friend bool operator==(const CostMetric&, const CostMetric&) = default;
};

/// The deadline of a bare "served".
inline constexpr Duration default_deadline = 1s;

/// Of "throughput", "acquire_latency.p99.9", "served.250ms" and the like.
std::optional<CostMetric> cost_metric(std::string_view name);

/// A whole number of a metric is in ns, in billionths of a share, or in millionths of a ratio or a rate.
double units_per_one(MetricUnit unit);

/// "served within 250 ms", "acquire latency p99.9".
std::string title_of_metric(std::string_view name);

/// Whether users want more of it or less. Nothing: that depends.
std::optional<bool> is_more_better(std::string_view metric);

}  // namespace lockstep
