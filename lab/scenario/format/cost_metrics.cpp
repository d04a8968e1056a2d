#include "lab/scenario/format/cost_metrics.hpp"

#include <algorithm>
#include <array>

#include "lab/input/scanning.hpp"
#include "lab/input/units.hpp"
#include "sim/check/words.hpp"

namespace lockstep {
namespace {

/// "99.9" as billionths. One or two digits, so that "p999" is refused and not misread.
std::optional<std::int64_t> rank_of_percentile(std::string_view text) {
  const std::size_t point = std::min(text.find('.'), text.size());
  if (point == 0 || point > 2 || point + 1 == text.size() || text.size() > point + 7) return std::nullopt;
  std::int64_t rank = 0, step = point == 2 ? CostMetric::all / 10 : CostMetric::all / 100;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (i == point) continue;
    if (text[i] < '0' || text[i] > '9') return std::nullopt;
    rank += (text[i] - '0') * step;
    step /= 10;
  }
  return rank > 0 ? std::optional(rank) : std::nullopt;
}

}  // namespace

MetricUnit CostMetric::unit() const {
  if (kind == Kind::throughput) return MetricUnit::rate;
  if (kind == Kind::fairness || kind == Kind::messages_per_grant) return MetricUnit::ratio;
  return kind == Kind::served ? MetricUnit::share : MetricUnit::duration;
}

std::optional<CostMetric> cost_metric(std::string_view name) {
  using enum CostMetric::Kind;
  if (scanning::skip(name, "acquire_latency.")) {
    if (name == "mean") return CostMetric{mean_wait};
    if (name == "max") return CostMetric{wait_percentile, CostMetric::all};
    const std::optional<std::int64_t> rank = scanning::skip(name, "p") ? rank_of_percentile(name) : std::nullopt;
    return rank ? std::optional(CostMetric{wait_percentile, *rank}) : std::nullopt;
  }
  if (scanning::skip(name, "served.")) {
    const std::optional<Duration> deadline = parse_duration(name).value;
    return deadline && *deadline > 0s ? std::optional(CostMetric{served, 0, *deadline}) : std::nullopt;
  }
  if (name == "served") return CostMetric{served, 0, default_deadline};
  constexpr std::array<std::string_view, 5> names = {"throughput", "fairness", "messages_per_grant", "longest_outage",
                                                     "makespan"};
  const auto number = std::find(names.begin(), names.end(), name) - names.begin();
  return number < std::ssize(names) ? std::optional(CostMetric{static_cast<CostMetric::Kind>(number)}) : std::nullopt;
}

double units_per_one(MetricUnit unit) {
  return unit == MetricUnit::share ? 1e9 : unit == MetricUnit::ratio || unit == MetricUnit::rate ? 1e6 : 1;
}

std::string title_of_metric(std::string_view name) {
  if (name == "availability") return "time in use or unwanted";
  if (const std::optional<CostMetric> cost = cost_metric(name)) {
    if (cost->kind == CostMetric::Kind::served) return "served within " + words_of(cost->deadline);
    if (cost->is_wait()) return "acquire latency " + std::string(name.substr(name.find('.') + 1));
  }
  std::string title(name);
  std::replace_if(
      title.begin(), title.end(), [](char c) { return c == '_' || c == '.'; }, ' ');
  return title;
}

std::optional<bool> is_more_better(std::string_view metric) {
  using enum CostMetric::Kind;
  if (const std::optional<CostMetric> cost = cost_metric(metric))
    return cost->kind == throughput || cost->kind == fairness || cost->kind == served;
  if (metric == "acquisitions") return true;
  if (scanning::is_among(metric, {"messages", "requests", "timeouts", "refusals", "violations", "lost_updates"}))
    return false;
  return std::nullopt;
}

}  // namespace lockstep
