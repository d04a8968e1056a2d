// Turns the quantiles of a Prometheus summary into a sample, by the curve that joins typed percentiles.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <numeric>

#include "lab/input/limits.hpp"
#include "lab/input/units.hpp"
#include "lab/measurements/prometheus_metric.hpp"

namespace lockstep::measuring {
namespace {

/// Strictly increasing, as Distribution::percentiles needs them. Empty if the series has no recent observations.
std::vector<Percentile> percentiles_of(const MetricSeries& series, Duration unit, Problems& problems) {
  std::map<double, Duration> by_percent;
  for (const Point* point : series.steps) {
    const std::string& label = point->series.labels.at("quantile");
    const std::optional<double> share = parse_amount(label);
    const std::optional<Duration> value = parse_measured(point->value, unit);
    if (point->value == "NaN") continue;
    if (!share || *share > 1) {
      problems.add(problem_at(*point, "a quantile from 0 to 1", quote(label)));
    } else if (!value || *value < 0s) {
      problems.add(problem_at(*point, "a duration", quote(point->value)));
    } else if (!by_percent.emplace(std::round(*share * 1e9) / 1e7, *value).second) {
      problems.add(problem_at(*point, "a new quantile", quote(label) + " again; keep one scrape"));
      return {};
    }
  }
  if (series.maximum != nullptr && !by_percent.empty())
    if (const auto longest = parse_measured(series.maximum->value, unit); longest > by_percent.rbegin()->second)
      by_percent[100] = longest.value_or(0s);
  std::vector<Percentile> percentiles;
  for (const auto& [percent, value] : by_percent) {
    if (percent == 0 || value == 0s) continue;  // a lognormal curve has no minimum
    percentiles.push_back({percent, percentiles.empty() ? value : std::max(value, percentiles.back().value + 1ns)});
  }
  return percentiles;
}

struct SummarySeries {
  const MetricSeries* totals;
  std::vector<Percentile> percentiles;

  double weight() const { return std::clamp(totals->count.value_or(1), 1e-9, 1e18); }
  bool has_maximum() const { return percentiles.back().percent == 100; }

  std::vector<Duration> values(std::uint64_t count) const {
    const Distribution curve = Distribution::percentiles(percentiles);
    const Duration longest = std::max(unbounded_observation, percentiles.back().value);
    std::vector<Duration> values;
    for (std::uint64_t i = 0; i < count; ++i) {
      values.push_back(std::min(curve.quantile((static_cast<double>(i) + 0.5) / static_cast<double>(count)), longest));
    }
    if (has_maximum()) values.back() = percentiles.back().value;
    return values;
  }

  /// Quantiles cover the last minutes, and the sum the life of the process. If the sum is more than they can explain,
  /// the rest goes to the observations above the highest quantile. False if nothing was added.
  bool add_unexplained_time(std::vector<Duration>& values, Duration unit) const {
    if (!totals->sum || !totals->count || *totals->count == 0) return false;
    const auto size = static_cast<double>(values.size());
    double explained = 0;
    std::size_t first_of_tail = values.size() - 1;
    auto next = percentiles.begin();
    for (std::size_t i = 0; i < values.size(); ++i) {
      while (next != percentiles.end() && next->value < values[i]) ++next;
      if (next == percentiles.end()) first_of_tail = std::min(first_of_tail, i);
      explained += static_cast<double>((next == percentiles.end() ? values[i] : next->value).count());
    }
    const double actual = *totals->sum / *totals->count * static_cast<double>(unit.count()) * size;
    if (actual <= explained * 1.25) return false;
    if (has_maximum()) first_of_tail = values.size() - 1 - values.size() / 100;
    const std::chrono::duration<double, std::nano> share((actual - explained) /
                                                         (size - static_cast<double>(first_of_tail)));
    const Duration added = share < limits::any_duration ? std::chrono::round<Duration>(share) : limits::any_duration;
    for (std::size_t i = first_of_tail; i < values.size(); ++i) {
      values[i] = std::min(values[i] + added, limits::any_duration);
    }
    return true;
  }
};

std::vector<SummarySeries> usable_series(const PrometheusMetric& metric, Duration unit, Problems& problems) {
  std::vector<SummarySeries> usable;
  for (const auto& entry : metric.series) {
    SummarySeries series{&entry.second, percentiles_of(entry.second, unit, problems)};
    if (!problems.empty()) return {};
    if (series.percentiles.empty()) continue;
    if (series.percentiles.size() == 1) {
      problems.add({"", "at least two quantiles above zero", "one, which does not show how far durations vary", ""});
    } else if (metric.series.size() > 1 && !entry.second.count) {
      problems.add({"column", "one series, or the _count of each", "several without; select one by its labels", ""});
    }
    usable.push_back(std::move(series));
  }
  if (usable.empty()) problems.add({"", "quantiles above zero", "none; the summary has no recent observations", ""});
  return usable;
}

}  // namespace

Sample sample_of_summary(const PrometheusMetric& metric, Duration unit, Problems& problems) {
  const std::vector<SummarySeries> all = usable_series(metric, unit, problems);
  if (!problems.empty()) return {};
  const double total =
      std::accumulate(all.begin(), all.end(), 0.0, [](double sum, const auto& one) { return sum + one.weight(); });
  const bool has_count = all.front().totals->count.has_value();
  Sample sample{.count = has_count ? static_cast<std::uint64_t>(std::min(total, 1e18)) : 0};
  const auto steps = static_cast<double>(quantile_steps(1e18));
  const Percentile* open_end = nullptr;
  bool was_lengthened = false;
  for (const SummarySeries& series : all) {
    std::vector<Duration> values = series.values(1 + static_cast<std::uint64_t>((steps - 1) * series.weight() / total));
    was_lengthened = series.add_unexplained_time(values, unit) || was_lengthened;
    sample.values.insert(sample.values.end(), values.begin(), values.end());
    const Percentile& last = series.percentiles.back();
    if (!series.has_maximum() && (open_end == nullptr || last.value > open_end->value)) open_end = &last;
  }
  sample.notes.emplace_back("The quantiles cover only recent observations, and are joined by lognormal pieces.");
  if (all.size() < metric.series.size()) {
    sample.notes.push_back(fmt::format("Skipped {} series without recent ones.", metric.series.size() - all.size()));
  }
  if (open_end != nullptr) {
    sample.warnings.push_back(fmt::format(
        "The summary ends at p{:.6g} = {}. Longer durations are extrapolated, up to {}, and were not measured.",
        open_end->percent, rounded_duration(open_end->value),
        rounded_duration(*std::max_element(sample.values.begin(), sample.values.end()))));
  }
  if (was_lengthened) {
    sample.warnings.emplace_back(
        "The summary's _sum is more than its quantiles explain, so the longest durations were raised to match it.");
  }
  return sample;
}

}  // namespace lockstep::measuring
