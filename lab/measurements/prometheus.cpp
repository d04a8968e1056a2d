// Finds the wanted histogram or summary among Prometheus metrics.
#include <fmt/format.h>

#include <algorithm>

#include "lab/input/limits.hpp"
#include "lab/input/scanning.hpp"
#include "lab/input/suggestion.hpp"
#include "lab/measurements/cells.hpp"
#include "lab/measurements/prometheus_metric.hpp"

namespace lockstep::measuring {
namespace {

using namespace scanning;
using MetricsByName = std::map<std::string, PrometheusMetric>;

std::string without_suffix(std::string name, std::string_view suffix) {
  if (name.ends_with(suffix)) name.resize(name.size() - suffix.size());
  return name;
}

MetricsByName metrics_of(const std::vector<Point>& points) {
  MetricsByName metrics;
  for (const Point& point : points) {
    const bool is_bucket = point.series.labels.contains("le");
    if (!is_bucket && !point.series.labels.contains("quantile")) continue;
    const std::string name = without_suffix(point.series.name, "_bucket");
    PrometheusMetric& metric = metrics[name];
    if (metric.is_histogram && !is_bucket) continue;  // Micrometer may export both; buckets can be added
    if (metric.is_histogram != is_bucket) metric.series.clear();
    metric.name = name;
    metric.is_histogram = is_bucket;
    Labels labels = point.series.labels;
    labels.erase(is_bucket ? "le" : "quantile");
    metric.series[labels].steps.push_back(&point);
  }
  for (const Point& point : points) {
    const bool is_sum = point.series.name.ends_with("_sum");
    const bool is_max = point.series.name.ends_with("_max");
    if (!is_sum && !is_max && !point.series.name.ends_with("_count")) continue;
    const auto metric = metrics.find(point.series.name.substr(0, point.series.name.rfind('_')));
    if (metric == metrics.end()) continue;
    const auto series = metric->second.series.find(point.series.labels);
    if (series == metric->second.series.end()) continue;
    if (is_max)
      series->second.maximum = &point;
    else
      (is_sum ? series->second.sum : series->second.count) = parse_amount(point.value);
  }
  return metrics;
}

/// Whether the name says that the process stood still. "gc" alone does not: registries and databases collect too.
bool names_pauses(std::string_view name) {
  const std::vector<std::string> words = words_of_header(name);
  const auto has = [&words](std::initializer_list<std::string_view> wanted) {
    return std::any_of(words.begin(), words.end(),
                       [wanted](const std::string& word) { return is_among(word, wanted); });
  };
  if (has({"bytes", "objects", "concurrent"})) return false;
  if (has({"pause", "pauses", "stw", "safepoint", "safepoints", "stall", "stalls", "freeze", "hiccup"})) return true;
  return has({"gc"}) && (words[0] == "gc" || has({"go", "jvm", "nodejs", "v8js", "dotnet", "python", "ruby"}));
}

std::string names_of(const MetricsByName& metrics) {
  std::vector<std::string_view> names;
  for (const auto& entry : metrics) names.emplace_back(entry.first);
  return listed(names);
}

/// Those that may be what is wanted. Histograms go before summaries, which cover only the last minutes.
std::vector<const PrometheusMetric*> candidates_for(const MetricsByName& metrics, Measured wanted) {
  std::vector<const PrometheusMetric*> candidates;
  for (const auto& [name, metric] : metrics) {
    const bool fits =
        wanted == Measured::anything || name.empty() || names_pauses(name) == (wanted == Measured::pauses);
    if (fits) candidates.push_back(&metric);
  }
  if (std::any_of(candidates.begin(), candidates.end(), [](const auto* one) { return one->is_histogram; })) {
    std::erase_if(candidates, [](const auto* one) { return !one->is_histogram; });
  }
  return candidates;
}

class MetricFinder {
 public:
  MetricFinder(const MetricsByName& metrics, Measured wanted, Problems& problems)
      : metrics_(metrics), wanted_(wanted), problems_(problems) {}

  const PrometheusMetric* named(const std::string& name) const {
    if (const auto found = metrics_.find(name); found != metrics_.end()) return &found->second;
    std::vector<std::string> names;
    for (const auto& entry : metrics_) names.push_back(entry.first);
    return refuse(names_of(metrics_), quote(name), suggest(name, names).value_or(""));
  }

  /// Nothing without a problem: the file's only histogram is not about pauses.
  const PrometheusMetric* by_purpose() const {
    const auto candidates = candidates_for(metrics_, wanted_);
    if (candidates.size() == 1) return candidates[0];
    if (candidates.size() > 1) {
      std::vector<std::string_view> names;
      for (const PrometheusMetric* one : candidates) names.emplace_back(one->name);
      return refuse(listed(names), "none");
    }
    if (const auto all = candidates_for(metrics_, Measured::anything); all.size() == 1 && all[0]->is_histogram) {
      return wanted_ == Measured::pauses ? nullptr : all[0];
    }
    return refuse(names_of(metrics_), wanted_ == Measured::pauses ? "none, and no name says that it measures pauses"
                                                                  : "none, and all of them measure pauses");
  }

 private:
  const PrometheusMetric* refuse(const std::string& names, std::string found, std::string suggestion = "") const {
    problems_.add({"column", "the name of a histogram or summary in the file (" + names + ")", std::move(found),
                   std::move(suggestion)});
    return nullptr;
  }

  const MetricsByName& metrics_;
  Measured wanted_;
  Problems& problems_;
};

/// Micrometer and OpenTelemetry say how long the process has run, and so how long it has counted.
std::optional<Duration> interval_of(const std::vector<Point>& points, const PrometheusMetric& metric,
                                    std::uint64_t count) {
  const auto is_uptime = [](const Point& point) { return point.series.name == "process_uptime_seconds"; };
  if (count < 2 || !names_pauses(metric.name) || std::count_if(points.begin(), points.end(), is_uptime) != 1) return {};
  const double seconds = parse_amount(std::find_if(points.begin(), points.end(), is_uptime)->value).value_or(0);
  const std::chrono::duration<double> interval(seconds / static_cast<double>(count));
  if (interval < 1ns || interval > limits::any_duration) return {};
  return std::chrono::round<Duration>(interval);
}

Sample sample_of_metric(const PrometheusMetric& metric, const MeasurementOptions& options, Problems& problems) {
  const std::optional<Duration> named = unit_of_header(metric.name), unit = options.unit ? options.unit : named;
  const std::string name = metric.name.empty() ? "without a name" : quote(metric.name);
  const std::string_view kind = metric.is_histogram ? "histogram" : "summary";
  if (!unit) {
    problems.add({"unit", fmt::format("a unit for the {} {}", kind, name), "none in its name; give the unit", ""});
    return {};
  }
  Sample sample = metric.is_histogram ? sample_of_histogram(metric, *unit, options.wanted, problems)
                                      : sample_of_summary(metric, *unit, problems);
  sample.description =
      fmt::format("Prometheus {} {} in {}{}{}", kind, name, name_of_unit(*unit),
                  metric.series.size() > 1 ? fmt::format(", sum of {} series", metric.series.size()) : "",
                  sample.count > 0 ? ", " + counted(sample.count, "observation") : "");
  if (named && named != unit) {
    sample.notes.push_back(fmt::format("The name suggests {}, but the given unit was used.", name_of_unit(*named)));
  }
  if (options.wanted == Measured::job_durations && options.column.empty() && names_pauses(metric.name)) {
    sample.warnings.push_back(fmt::format("{} seems to measure pauses, but was taken for job durations.", name));
  }
  return sample;
}

/// The least that the longest observation of the series can be, in its unit.
double longest_in(const std::vector<const Point*>& buckets) {
  double all = 0, longest = 0;
  for (const Point* bucket : buckets) all = std::max(all, parse_amount(bucket->value).value_or(0));
  for (const Point* bucket : buckets)
    if (parse_amount(bucket->value).value_or(all) < all)
      longest = std::max(longest, parse_amount(bucket->series.labels.at("le")).value_or(0));
  return longest;
}

/// Garbage collection is one kind of pause. A blocked event loop or a safepoint has a metric of its own.
void note_longer_pause(const std::vector<Point>& points, const MetricsByName& metrics, const std::string& used,
                       Sample& sample) {
  Duration longest = std::max<Duration>(1s, 2 * *std::max_element(sample.values.begin(), sample.values.end()));
  std::string found;
  const auto consider = [&](const std::string& name, double amount) {
    const bool is_lag = name.find("loop") != std::string::npos &&
                        (name.find("lag") != std::string::npos || name.find("delay") != std::string::npos);
    const std::optional<Duration> unit =
        name != used && (is_lag || names_pauses(name)) ? unit_of_header(without_suffix(name, "_max")) : std::nullopt;
    if (!unit || *unit * amount <= longest || *unit * amount > limits::any_duration) return;
    sample.unused_pause = longest = std::chrono::round<Duration>(*unit * amount);
    found = name;
  };
  for (const Point& point : points) {
    const std::vector<std::string> words = words_of_header(point.series.name);
    const auto has = [&words](std::initializer_list<std::string_view> wanted) {
      return std::any_of(words.begin(), words.end(),
                         [wanted](const std::string& word) { return is_among(word, wanted); });
    };
    if ((point.series.labels.contains("quantile") || has({"max", "lag", "delay"})) &&
        !has({"sum", "count", "bucket", "total", "created"}))
      consider(point.series.name, parse_amount(point.value).value_or(0));
  }
  for (const auto& [name, metric] : metrics)
    for (const auto& series : metric.series)
      if (metric.is_histogram) consider(name, longest_in(series.second.steps));
  if (!found.empty())
    sample.warnings.insert(sample.warnings.begin(),
                           fmt::format("{} shows a pause of {:g} s, far longer than any of {}, which was used.",
                                       quote(found), std::chrono::duration<double>(longest).count(), quote(used)));
}

}  // namespace

std::uint64_t quantile_steps(double observations) {
  constexpr std::uint64_t most = 100'000;
  std::uint64_t steps = 1000;
  while (steps < most && static_cast<double>(steps) < 10 * observations) steps *= 10;
  return steps;
}

Sample read_histogram(std::string_view text, const MeasurementOptions& options, Problems& problems) {
  const auto fail = [&problems](Problem problem) {
    problems.add(std::move(problem));
    return Sample{};
  };
  const std::vector<Point> points = read_points(text, problems);
  if (!problems.empty()) return {};
  const MetricsByName metrics = metrics_of(points);
  if (metrics.empty()) {
    return fail({"", "a Prometheus histogram or summary",
                 R"(no series with an "le" or "quantile" label; a mean does not show the longest durations)", ""});
  }
  std::string_view selector_text = stripped(options.column);
  const std::optional<Series> selector = take_series(selector_text);
  if (!selector || !selector_text.empty()) {
    return fail({"column", "a selector such as job_seconds{queue=\"mail\"}", quote(options.column), ""});
  }
  const MetricFinder finder(metrics, options.wanted, problems);
  const PrometheusMetric* found =
      selector->name.empty() ? finder.by_purpose() : finder.named(without_suffix(selector->name, "_bucket"));
  if (found == nullptr) return {.unrelated_metrics = problems.empty() ? names_of(metrics) : ""};

  PrometheusMetric metric = *found;
  std::erase_if(metric.series, [&selector](const auto& one) {
    return !std::includes(one.first.begin(), one.first.end(), selector->labels.begin(), selector->labels.end());
  });
  if (metric.series.empty()) return fail({"column", "labels that a series in the file has", quote(options.column), ""});
  Sample sample = sample_of_metric(metric, options, problems);
  sample.interval = interval_of(points, metric, sample.count);
  if (options.wanted == Measured::pauses && selector->labels.empty() && !sample.values.empty())
    note_longer_pause(points, metrics, metric.name, sample);
  return sample;
}

}  // namespace lockstep::measuring
