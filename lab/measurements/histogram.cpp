// Turns the buckets and the sum of a classic Prometheus histogram into quantiles.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "lab/input/limits.hpp"
#include "lab/input/scanning.hpp"
#include "lab/input/units.hpp"
#include "lab/measurements/prometheus_metric.hpp"
#include "sim/kernel/ascii.hpp"

namespace lockstep::measuring {
namespace {

using namespace scanning;

/// Cumulative counts by upper bound.
using CumulativeCounts = std::map<Duration, double>;
constexpr Duration infinite_bound = Duration::max();

CumulativeCounts counts_of(const MetricSeries& series, Duration unit, Problems& problems) {
  std::map<Duration, const Point*> by_bound;
  for (const Point* point : series.steps) {
    const std::string& text = point->series.labels.at("le");
    const auto bound = is_among(lower(text), {"+inf", "inf"}) ? infinite_bound : parse_measured(text, unit);
    if (!bound || *bound < 0s) {
      problems.add(problem_at(*point, "an upper bound that is a duration", quote(text)));
    } else if (!by_bound.emplace(*bound, point).second) {
      problems.add(problem_at(*point, "a new bucket", "le=" + quote(text) + " again; keep one scrape"));
      return {};
    }
  }
  CumulativeCounts counts;
  double before = 0;
  for (const auto& [bound, point] : by_bound) {
    const std::optional<double> count = parse_amount(point->value);  // the result of a query need not be whole
    if (!count || *count > 1e18) {
      problems.add(problem_at(*point, "a count", quote(point->value)));
    } else if (*count < before * (1 - 1e-9)) {  // rate() rounds each bucket by itself
      problems.add(problem_at(*point, "a cumulative count, not below the previous bucket's,", quote(point->value)));
    } else {
      before = counts[bound] = std::max(before, *count);
    }
  }
  if (by_bound.empty() || by_bound.contains(infinite_bound)) return counts;
  if (series.count && *series.count >= before && *series.count <= 1e18) {
    counts[infinite_bound] = *series.count;
  } else {
    problems.add(problem_at(*by_bound.rbegin()->second, "the bucket le=\"+Inf\" after the one",
                            "none, so the longest observations may be missing"));
  }
  return counts;
}

CumulativeCounts counts_of_all_series(const PrometheusMetric& metric, Duration unit, Problems& problems) {
  CumulativeCounts all;
  std::size_t fewest = SIZE_MAX;
  for (const auto& entry : metric.series) {
    const CumulativeCounts counts = counts_of(entry.second, unit, problems);
    for (const auto& [bound, count] : counts) all[bound] += count;
    fewest = std::min(fewest, counts.size());
  }
  if (problems.empty() && fewest != all.size()) {
    problems.add({"column", "series with the same buckets", "different ones; select a series by its labels", ""});
  }
  return all;
}

/// In units of the metric; nothing unless every series has one.
std::optional<double> sum_of_all_series(const PrometheusMetric& metric) {
  double sum = 0;
  for (const auto& entry : metric.series) {
    if (!entry.second.sum) return std::nullopt;
    sum += *entry.second.sum;
  }
  return sum;
}

double nanoseconds_in(Duration duration) { return static_cast<double>(duration.count()); }

Duration duration_of_nanoseconds(double nanoseconds) {
  return Duration(std::llround(std::clamp(nanoseconds, 0.0, nanoseconds_in(limits::any_duration))));
}

std::string words_for_nanoseconds(double nanoseconds) { return rounded_duration(duration_of_nanoseconds(nanoseconds)); }

/// Times are in nanoseconds.
class BucketedDurations {
 public:
  BucketedDurations(const CumulativeCounts& counts, std::optional<double> sum) : total_(counts.rbegin()->second) {
    double low = 0, below = 0, least_sum = 0;
    for (const auto& [bound, count] : counts) {
      const double high = bound == infinite_bound ? low : nanoseconds_in(bound);
      if (count > below) buckets_.push_back({low, high, below, count, bound == infinite_bound});
      least_sum += (count - below) * low;
      finite_room_ += (count - below) * (high - low);
      has_whole_counts_ = has_whole_counts_ && count == std::floor(count);
      low = high;
      below = count;
    }
    if (!sum) return;
    // A scrape need not be atomic, so the sum may be off by a few observations.
    contradicts_sum_ = *sum < least_sum * 0.99 || (beyond() == 0 && *sum > (least_sum + finite_room_) * 1.01);
    if (!contradicts_sum_) excess_ = std::max(*sum - least_sum, 0.0);
  }

  double total() const { return total_; }
  /// The number of observations above the last finite bound.
  double beyond() const { return !buckets_.empty() && buckets_.back().is_open ? total_ - buckets_.back().below : 0; }

  /// Interpolated as histogram_quantile() does.
  Sample evenly_spread() const {
    Sample sample = quantiles([](const Bucket& bucket, double rank) { return bucket.at(bucket.position_of(rank)); });
    sample.notes.emplace_back("Values are spread evenly within each bucket, and the maximum is a bucket's bound.");
    if (beyond() > 0) {
      sample.notes.push_back(
          fmt::format("The tail is understated: {:.10g} of them ({:.2g} %) exceed the last bound and count as {}.{}",
                      beyond(), 100 * beyond() / total_, rounded_duration(sample.values.back()), tail_mean_words()));
    } else if (excess_) {
      double least_sum = 0;
      for (const Bucket& bucket : buckets_) least_sum += (bucket.up_to - bucket.below) * bucket.low;
      const double mean = (least_sum + *excess_) / total_, spread = (least_sum + finite_room_ / 2) / total_;
      if (mean > spread * 1.25 || mean < spread / 1.25) {
        sample.notes.push_back(fmt::format("The buckets are too wide: that gives a mean of {}, but _sum gives {}.",
                                           words_for_nanoseconds(spread), words_for_nanoseconds(mean)));
      }
    }
    return sample;
  }

  /// The largest share of observations that the file allows above any TTL. `noun` is "job" or "pause".
  Sample upper_bound(std::string_view noun) const {
    Sample sample = quantiles([this](const Bucket& bucket, double rank) { return longest_at(bucket, rank); });
    sample.notes.push_back(
        fmt::format("Each value is as long as its bucket{}.", excess_ ? " and _sum allow" : " allows"));
    const std::string longest = rounded_duration(sample.values.back());
    if (beyond() > 0) {
      sample.warnings.push_back(fmt::format(
          "{:.2g} % of {}s exceed the histogram's last bound of {}.{} They are taken to last {}, so the answer is a "
          "worst case. Add higher buckets{}, or give the durations as CSV.",
          100 * beyond() / total_, noun, words_for_nanoseconds(buckets_.back().low), tail_mean_words(),
          excess_ ? "as long as _sum allows, up to " + longest : longest, excess_ ? "" : " or the _sum series"));
    } else if (const Bucket& top = buckets_.back(); top.high >= nanoseconds_in(1s)) {
      sample.warnings.push_back(
          fmt::format("The histogram only says that the longest {}s are between {} and {}. Every {} is taken to last "
                      "as long as its "
                      "bucket{}, so the answer is a worst case. Finer buckets or a CSV file give a closer one.",
                      noun, words_for_nanoseconds(top.low), words_for_nanoseconds(top.high), noun,
                      excess_ ? " and _sum allow" : " allows"));
    }
    return sample;
  }

 private:
  struct Bucket {
    double low, high;
    double below, up_to;  ///< cumulative counts
    bool is_open;

    double position_of(double rank) const { return (rank - below) / (up_to - below); }
    double at(double position) const { return low + (high - low) * position; }
  };

  double longest_at(const Bucket& bucket, double rank) const {
    // The top tenth, not the bound itself: a TTL often equals a bound, and these observations did end before it.
    const double by_bucket = bucket.is_open
                                 ? std::max({nanoseconds_in(unbounded_observation), 10 * bucket.low, least_tail_mean()})
                                 : bucket.at(0.9 + 0.1 * bucket.position_of(rank));
    // Markov's inequality: k observations can exceed their lower bound by at most 1/k of the excess.
    const double longer = std::max(bucket.up_to - rank, has_whole_counts_ ? 1.0 : total_ * 1e-9);
    return excess_ ? std::min(by_bucket, bucket.low + *excess_ / longer) : by_bucket;
  }

  double least_tail_mean() const {
    return buckets_.back().low + std::max(excess_.value_or(0) - finite_room_, 0.0) / beyond();
  }

  std::string tail_mean_words() const {
    if (excess_.value_or(0) <= finite_room_) return "";
    return fmt::format(" By _sum they average at least {}.", words_for_nanoseconds(least_tail_mean()));
  }

  template <class ValueAt>
  Sample quantiles(const ValueAt& value_at) const {
    Sample sample{.count = static_cast<std::uint64_t>(std::clamp(total_, 1.0, 1e18))};
    // A rate does not say how many observations there were.
    const std::uint64_t steps = quantile_steps(has_whole_counts_ ? total_ : 1e18);
    auto bucket = buckets_.begin();
    for (std::uint64_t step = 0; step <= steps; ++step) {
      const double rank = total_ * (static_cast<double>(step) / static_cast<double>(steps));
      while (bucket->up_to < rank) ++bucket;
      sample.values.push_back(duration_of_nanoseconds(value_at(*bucket, rank)));
    }
    if (sample.count > steps) sample.notes.push_back(fmt::format("Shares below 1 in {} are not resolved.", steps));
    if (contradicts_sum_) sample.warnings.emplace_back("The histogram's _sum contradicts its buckets and was ignored.");
    if (!has_whole_counts_) sample.count = 0;
    return sample;
  }

  std::vector<Bucket> buckets_;  // that are not empty
  double total_;
  double finite_room_ = 0;        // by how much the observations in finite buckets can exceed their lower bounds
  std::optional<double> excess_;  // by how much all observations do, according to the sum
  bool has_whole_counts_ = true;
  bool contradicts_sum_ = false;
};

}  // namespace

Sample sample_of_histogram(const PrometheusMetric& metric, Duration unit, Measured wanted, Problems& problems) {
  const CumulativeCounts counts = counts_of_all_series(metric, unit, problems);
  if (!problems.empty()) return {};
  std::optional<double> sum = sum_of_all_series(metric);
  if (sum) *sum *= nanoseconds_in(unit);
  const BucketedDurations durations(counts, sum);
  if (durations.total() == 0 || durations.beyond() > durations.total() / 2) {
    problems.add({"", "observations in the finite buckets",
                  durations.total() == 0 ? "none" : "most of them above the last bound; add higher buckets", ""});
    return {};
  }
  if (wanted == Measured::anything) return durations.evenly_spread();
  return durations.upper_bound(wanted == Measured::pauses ? "pause" : "job");
}

}  // namespace lockstep::measuring
