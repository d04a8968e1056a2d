// Reads a classic histogram from the Prometheus text format, as a /metrics endpoint serves it.
#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "sim/kernel/ascii.hpp"
#include "sim/story/format/measurements/cells.hpp"
#include "sim/story/format/measurements/formats.hpp"
#include "sim/story/format/scanning.hpp"
#include "sim/story/format/suggestion.hpp"
#include "sim/story/format/units.hpp"

namespace lockstep::measuring {
namespace {

using namespace scanning;

using Labels = std::map<std::string_view, std::string_view>;

struct Series {
  std::string_view name;  // without "_bucket"
  Labels labels;
};

struct BucketLine {
  std::size_t line;
  Labels labels;  // without "le"
  std::string_view bound, count;
};

/// Cumulative counts by upper bound.
using Buckets = std::map<Duration, double>;
constexpr Duration infinite_bound = Duration::max();
constexpr std::uint64_t max_quantiles = 100'000;

/// Removes `name{label="value",...}` from the front.
std::optional<Series> take_series(std::string_view& text) {
  Series series{.name = take_until(text, "{ \t,;\"")};
  if (series.name.ends_with("_bucket")) series.name.remove_suffix(7);
  take_while(text, blanks);
  if (!skip(text, "{")) return series;
  for (take_while(text, blanks); !skip(text, "}"); take_while(text, ", \t")) {
    const std::string_view label = stripped(take_until(text, "="));
    take_while(text, "= ");
    if (!skip(text, "\"")) return std::nullopt;
    std::size_t end = 0;
    while (end < text.size() && text[end] != '"') end += text[end] == '\\' ? 2U : 1U;
    if (end >= text.size()) return std::nullopt;
    series.labels[label] = text.substr(0, end);
    text.remove_prefix(end + 1);
  }
  return series;
}

std::map<std::string_view, std::vector<BucketLine>> bucket_lines_by_metric(std::string_view text, Problems& problems) {
  std::map<std::string_view, std::vector<BucketLine>> metrics;
  for (std::size_t number = 1; !text.empty(); ++number) {
    const std::string_view line = stripped(take_line(text));
    if (line.starts_with('#')) continue;
    std::string_view rest = line;
    std::optional<Series> series = take_series(rest);
    if (!series && contains(line, "_bucket")) {
      problems.add(problem_in_line(number, "a bucket such as name_bucket{le=\"0.5\"} 12", quote(line)));
    }
    if (!series || !series->labels.contains("le")) continue;
    const std::string_view bound = series->labels.extract("le").mapped();
    take_while(rest, blanks);
    metrics[series->name].push_back({number, std::move(series->labels), bound, take_until(rest, blanks)});
  }
  return metrics;
}

std::map<Labels, Buckets> buckets_by_series(const std::vector<BucketLine>& lines, Duration unit, Problems& problems) {
  std::map<Labels, std::map<Duration, const BucketLine*>> ordered;
  for (const BucketLine& line : lines) {
    const auto bound = is_among(lower(line.bound), {"+inf", "inf"}) ? infinite_bound : parse_measured(line.bound, unit);
    if (!bound || *bound < 0s) {
      problems.add(problem_in_line(line.line, "an upper bound that is a duration", quote(line.bound)));
    } else if (!ordered[line.labels].emplace(*bound, &line).second) {
      problems.add(problem_in_line(line.line, "a new bucket", "le=" + quote(line.bound) + " again; keep one scrape"));
    }
  }
  std::map<Labels, Buckets> series;
  for (const auto& [labels, by_bound] : ordered) {
    Duration before{0};
    for (const auto& [bound, line] : by_bound) {
      const auto millionths = parse_measured(line->count, 1ms);  // the result of a query need not be whole
      if (!millionths || *millionths < before) {
        problems.add(problem_in_line(line->line,
                                     millionths ? "a cumulative count, not below the previous bucket's," : "a count",
                                     quote(line->count)));
        continue;
      }
      before = *millionths;
      series[labels][bound] = static_cast<double>(before.count()) / 1e6;
    }
    if (!by_bound.empty() && !by_bound.contains(infinite_bound)) {
      problems.add(problem_in_line(by_bound.rbegin()->second->line, "the bucket le=\"+Inf\" after the one",
                                   "none, so the longest observations may be missing"));
    }
  }
  return series;
}

Buckets sum_of_series(const std::map<Labels, Buckets>& series, Problems& problems) {
  Buckets sum;
  for (const auto& [labels, buckets] : series) {
    for (const auto& [bound, count] : buckets) sum[bound] += count;
  }
  if (std::any_of(series.begin(), series.end(), [&sum](const auto& one) { return one.second.size() != sum.size(); })) {
    problems.add({"column", "series with the same buckets", "different ones; select a series by its labels", ""});
  }
  return sum;
}

/// Equally spaced quantiles, interpolated as histogram_quantile() does.
std::vector<Duration> quantiles_of(const Buckets& buckets, std::uint64_t steps) {
  const double total = buckets.rbegin()->second;
  std::vector<Duration> values;
  auto bucket = buckets.begin();
  Duration lower_bound{0};
  double below = 0;
  for (std::uint64_t step = 0; step <= steps; ++step) {
    const double rank = total * (static_cast<double>(step) / static_cast<double>(steps));
    for (; bucket->second < rank || bucket->second == 0; ++bucket) std::tie(lower_bound, below) = *bucket;
    const Duration width = bucket->first == infinite_bound ? 0s : bucket->first - lower_bound;
    values.push_back(lower_bound + std::chrono::round<Duration>(width * ((rank - below) / (bucket->second - below))));
  }
  return values;
}

Sample sample_of(const Buckets& buckets, Problems& problems) {
  const double total = buckets.rbegin()->second;
  const double beyond = buckets.size() == 1 ? total : total - std::next(buckets.rbegin())->second;
  if (total == 0 || beyond > total / 2) {
    problems.add(
        {"", "observations in the finite buckets", total == 0 ? "none" : "most of them above the last bound", ""});
    return {};
  }
  Sample sample{.count = static_cast<std::uint64_t>(std::clamp(total, 1.0, 1e18))};
  std::uint64_t steps = 1000;
  while (steps < max_quantiles && steps < 10 * sample.count) steps *= 10;
  sample.values = quantiles_of(buckets, steps);
  sample.notes.emplace_back("Values are spread evenly within each bucket, and the maximum is a bucket's bound.");
  if (beyond > 0) {
    sample.notes.push_back(
        fmt::format("The tail is understated: {:.10g} of them ({:.2g} %) exceed the last bound and count as {}.",
                    beyond, 100 * beyond / total, rounded_duration(sample.values.back())));
  }
  if (sample.count > steps) sample.notes.push_back(fmt::format("Shares below 1 in {} are not resolved.", steps));
  return sample;
}

}  // namespace

bool is_prometheus_text(std::string_view text) {
  while (!text.empty()) {
    std::string_view line = stripped(take_line(text));
    if (line.starts_with("# TYPE ") &&
        is_among(line.substr(line.rfind(' ') + 1), {"histogram", "summary", "counter", "gauge"}))
      return true;
    if (line.starts_with('#') || !contains(line, "{")) continue;
    const std::optional<Series> series = take_series(line);
    if (series && series->labels.contains("le") && line.find_first_of(blanks) == 0) return true;
  }
  return false;
}

Sample read_histogram(std::string_view text, const MeasurementOptions& options, Problems& problems) {
  const auto fail = [&problems](Problem problem) {
    problems.add(std::move(problem));
    return Sample{};
  };
  auto metrics = bucket_lines_by_metric(text, problems);
  if (metrics.empty())
    return fail({"", "a Prometheus histogram",
                 "no bucket with an \"le\" label; give a summary's quantiles as percentiles", ""});
  std::string_view selector_text = stripped(options.column);
  const std::optional<Series> selector = take_series(selector_text);
  if (!selector || !selector_text.empty())
    return fail({"column", "a selector such as job_seconds{queue=\"mail\"}", quote(options.column), ""});
  const auto metric = selector->name.empty() && metrics.size() == 1 ? metrics.begin() : metrics.find(selector->name);
  if (metric == metrics.end()) {
    std::vector<std::string_view> names;
    for (const auto& entry : metrics) names.push_back(entry.first);
    return fail({"column", "the name of a histogram in the file (" + listed(names) + ")",
                 selector->name.empty() ? "none" : quote(selector->name),
                 suggest(selector->name, {names.begin(), names.end()}).value_or("")});
  }
  auto& [name, lines] = *metric;
  std::erase_if(lines, [&selector](const BucketLine& line) {
    return !std::includes(line.labels.begin(), line.labels.end(), selector->labels.begin(), selector->labels.end());
  });
  if (lines.empty()) return fail({"column", "labels that a series in the file has", quote(options.column), ""});
  const std::optional<Duration> unit = options.unit ? options.unit : unit_of_header(name);
  if (!unit) return fail({"unit", "a unit for the buckets of " + quote(name), "none in its name; give the unit", ""});

  const std::map<Labels, Buckets> series = buckets_by_series(lines, *unit, problems);
  if (!problems.empty()) return {};
  const Buckets sum = sum_of_series(series, problems);
  if (!problems.empty()) return {};
  Sample sample = sample_of(sum, problems);
  sample.description = fmt::format("Prometheus histogram {} in {}{}, {}", quote(name), name_of_unit(*unit),
                                   series.size() > 1 ? fmt::format(", sum of {} series", series.size()) : "",
                                   counted(sample.count, "observation"));
  if (const auto named = unit_of_header(name); named && named != unit) {
    sample.notes.push_back(fmt::format("The name suggests {}, but the given unit was used.", name_of_unit(*named)));
  }
  return sample;
}

}  // namespace lockstep::measuring
