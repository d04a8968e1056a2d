#include "lab/sweep/engine/pooled.hpp"

#include <algorithm>
#include <cmath>

namespace lockstep {
namespace {

double signed_double(Wide sum) { return (sum >> 127) != 0 ? -to_double(-sum) : to_double(sum); }

std::size_t groups_in(std::uint64_t runs) {
  return static_cast<std::size_t>(std::min<std::uint64_t>(runs, run_groups));
}

/// Needs: at least two.
double standard_error(const std::vector<double>& influence) {
  double squares = 0;
  for (const double one : influence) squares += one * one;
  const auto groups = static_cast<double>(influence.size());
  return std::sqrt(squares * groups / (groups - 1));
}

double half_width(const std::vector<double>& influence, double confidence) {
  return student_quantile(static_cast<double>(influence.size() - 1), confidence) * standard_error(influence);
}

/// Cochran's rule ("Sampling Techniques", 2.15): the mean of n values is near enough to normal if n is 25 times their
/// squared skewness. This is the n that the groups would need; 0 if they agree.
double groups_needed(const std::vector<double>& influence) {
  double squares = 0, cubes = 0;
  for (const double one : influence) {
    squares += one * one;
    cubes += one * one * one;
  }
  return squares > 0 ? 25 * static_cast<double>(influence.size()) * cubes * cubes / (squares * squares * squares) : 0;
}

/// The standard deviation of the groups' own values, as a part of `value`.
double relative_spread(const std::vector<double>& influence, double value) {
  if (influence.size() < 2 || value <= 0) return 0;
  return standard_error(influence) * std::sqrt(static_cast<double>(influence.size() - 1)) / value;
}

/// For Pooled::runs_needed of a mean. Any queue makes groups a little skewed, and by chance more so. That misleads only
/// if they also differ a lot, and if it is the large ones that stand out.
std::uint64_t runs_needed_for(const Pooled& mean, std::uint64_t runs) {
  // Skewness times spread. Short runs of a half-loaded M/M/1 queue, whose intervals hold, exceed it once in a hundred.
  constexpr double harmless = 0.8;
  const double groups = groups_needed(mean.influence);
  if (groups <= run_groups || std::sqrt(groups / 25) * relative_spread(mean.influence, mean.value) <= harmless)
    return 0;
  if (const auto [least, most] = std::minmax_element(mean.influence.begin(), mean.influence.end()); *most < -*least)
    return 0;
  const double needed = groups * static_cast<double>(runs) / static_cast<double>(mean.influence.size());
  const double unit = std::pow(10.0, std::floor(std::log10(needed)) - 1);  // it is not known to more than two digits
  return static_cast<std::uint64_t>(std::ceil(needed / unit) * unit);
}

/// The quotient of the sums, linearised as in Cochran's "Sampling Techniques" (1977), 6.3. Needs: the divisor is not 0.
Pooled quotient_of_groups(std::span<const cost::Quotient> groups, double unit) {
  Wide part = 0, whole = 0;
  for (const cost::Quotient& group : groups) {
    part += group.part;
    whole += group.whole;
  }
  const double quotient = signed_double(part) / to_double(whole);
  Pooled pooled{.value = quotient * unit};
  for (const cost::Quotient& group : groups) {
    // Exactly 0 where the group agrees with the whole, which rounding would hide.
    const bool agrees = group.part * whole == part * group.whole;
    pooled.influence.push_back(
        agrees ? 0 : (signed_double(group.part) - quotient * to_double(group.whole)) / to_double(whole) * unit);
  }
  return pooled;
}

/// Clopper and Pearson's interval for as many independent trials as would give this variance (Korn and Graubard, 1998).
/// If nothing or all failed, the variance says nothing, and only the runs are known to be independent.
Interval interval_of_share(const Pooled& share, double trials, std::uint64_t runs, double confidence) {
  const double spread = share.value * (1 - share.value);
  if (spread <= 0 || share.influence.size() < 2)
    return share_interval(share.value, static_cast<double>(runs), confidence);
  const double error = half_width(share.influence, confidence) / student_quantile(1e9, confidence);
  return share_interval(share.value, error > 0 ? std::clamp(spread / (error * error), 1.0, trials) : trials,
                        confidence);
}

Pooled share_up_to(const std::vector<cost::SparseHistogram>& waits, std::size_t bucket, std::uint64_t runs) {
  std::vector<cost::Quotient> groups(groups_in(runs));
  for (std::size_t i = 0; i < groups.size(); ++i) groups[i] = {waits[i].count_up_to(bucket), waits[i].count()};
  return quotient_of_groups(groups, 1);
}

Pooled mean_wait_of(const std::vector<cost::SparseHistogram>& waits, std::uint64_t runs) {
  std::vector<cost::Quotient> groups(groups_in(runs));
  for (std::size_t i = 0; i < groups.size(); ++i)
    for (const Histogram::Bucket& bucket : waits[i].buckets) {
      groups[i].part += static_cast<Wide>(Histogram::middle_of(bucket.index)) * bucket.count;
      groups[i].whole += bucket.count;
    }
  return quotient_of_groups(groups, 1);
}

/// For a share of the waits that are no longer than some time. A long tail does not reach a time such as the median,
/// beyond which all groups have about as many waits.
std::uint64_t runs_needed_for_share(const Pooled& share, const CostTally& tally, std::uint64_t runs) {
  constexpr double even_spread = 1.0 / 3;
  const bool has_waits = !tally.waits.empty() && tally.measured > 0;
  return has_waits && relative_spread(share.influence, 1 - share.value) > even_spread
             ? runs_needed_for(mean_wait_of(tally.waits, runs), runs)
             : 0;
}

/// Woodruff's interval (1952): that of the share of waits up to the percentile, read back through their distribution.
std::optional<Pooled> percentile_of(std::int64_t rank, const CostTally& tally, std::uint64_t runs, double confidence) {
  cost::SparseHistogram all;
  for (const cost::SparseHistogram& group : tally.waits) all.merge(group);
  const std::uint64_t count = all.count();
  if (count == 0) return std::nullopt;
  const std::uint64_t place = cost::nearest_rank(rank, count);
  Pooled pooled{.value = static_cast<double>(all.value_at(place)), .method = "of all waits"};
  if (rank < CostMetric::all && runs > 1) {
    Pooled share = share_up_to(tally.waits, all.bucket_at(place), runs);
    share.value = static_cast<double>(rank) / CostMetric::all;
    const Interval shares = interval_of_share(share, static_cast<double>(count), runs, confidence);
    const auto at = [&](double part) {
      return static_cast<double>(
          all.value_at(static_cast<std::uint64_t>(std::ceil(part * static_cast<double>(count)))));
    };
    pooled.resolution = pooled.value * Histogram::relative_error;
    pooled.interval = {at(shares.low) * (1 - Histogram::relative_error),
                       at(shares.high) * (1 + Histogram::relative_error)};
    // Scaled so that they give the interval's width, which saves an estimate of the density.
    const double half = half_width(share.influence, confidence);
    for (const double one : share.influence)
      pooled.influence.push_back(half > 0 ? -one / half * pooled.interval->width() / 2 : 0);
    if (half == 0) pooled.resolution = pooled.interval->width() / 2;
    pooled.runs_needed = runs_needed_for_share(share, tally, runs);
  }
  // If each unfinished wait turned out longer than all others, would that move it out of its interval?
  const std::uint64_t granted = tally.granted.count();
  pooled.is_lower_bound = granted < count && (place > granted || static_cast<double>(tally.granted.value_at(place)) >
                                                                     pooled.estimate().interval.high);
  if (pooled.runs_needed > 0) pooled.interval.reset();
  return pooled;
}

/// Student's interval has no width if all runs agree, and too little if few differ.
Interval interval_of_count(Interval student, double sum, std::uint64_t runs, double confidence) {
  const auto count = static_cast<double>(runs);
  if (sum >= 0 && sum < count) {
    const Interval poisson = rate_interval(sum, count, 1, confidence);
    return {std::clamp(student.low, 0.0, poisson.low), std::max(student.high, poisson.high)};
  }
  if (student.width() > 0) return student;
  const double unseen = clopper_pearson(0, runs, confidence).high;  // so many runs might differ by one
  return {student.low - unseen, student.high + unseen};
}

Pooled mean_of_runs(const NumberQuestion& question, const NumberTally& number, double confidence) {
  const auto count = static_cast<double>(number.runs);
  const double sum = to_double(number.above) - to_double(number.below);
  const double unit = question.unit == MetricUnit::duration ? 1000 : 1 / units_per_one(question.unit);
  Pooled pooled{.value = sum / count * unit, .method = "mean over runs", .is_mean_of_runs = true};
  if (number.runs < 2) return pooled;
  const Wide size = number.above > number.below ? number.above - number.below : number.below - number.above;
  const bool all_agree = number.squares * number.runs == size * size;
  Interval interval =
      all_agree ? Interval{sum / count, sum / count} : mean_interval(count, sum, to_double(number.squares), confidence);
  if (question.unit == MetricUnit::number)
    interval = interval_of_count(interval, sum, number.runs, confidence);
  else if (all_agree)
    return pooled;
  if (number.below == 0) interval.low = std::max(interval.low, 0.0);
  if (question.unit == MetricUnit::share || question.metric == "fairness")
    interval.high = std::min(interval.high, 1 / unit);
  pooled.interval = {interval.low * unit, interval.high * unit};
  return pooled;
}

bool is_maximum(std::string_view metric) {
  return metric == "longest_outage" || metric == "holders_max" || metric.starts_with("longest.");
}

}  // namespace

std::string runs_needed_words(const Pooled& pooled) {
  return "needs at least " + grouped(pooled.runs_needed) + " runs";
}

std::optional<Pooled> pooled_of(const NumberQuestion& question, std::size_t index, const Tally& tally,
                                double confidence) {
  using Kind = CostMetric::Kind;
  const NumberTally& number = tally.numbers[index];
  if (index >= tally.costs.questions.size())
    return number.runs > 0 ? std::optional(mean_of_runs(question, number, confidence)) : std::nullopt;
  const Kind kind = question.cost.value_or(CostMetric{Kind::throughput}).kind;
  if (question.cost && kind == Kind::wait_percentile)
    return percentile_of(question.cost->rank, tally.costs, tally.runs, confidence);

  const QuestionSums& sums = tally.costs.questions[index];
  const auto groups = std::span(sums.groups).first(groups_in(tally.runs));
  double whole = 0;
  for (const cost::Quotient& group : groups) whole += to_double(group.whole);
  if (whole == 0) return std::nullopt;
  Pooled pooled;
  if (is_maximum(question.metric)) {
    pooled = {.value = static_cast<double>(sums.largest), .method = "of all runs"};
  } else if (kind == Kind::served) {
    pooled = quotient_of_groups(groups, 1);
    pooled.method = "share of all acquires";
    pooled.is_share_of_acquires = true;
    pooled.runs_needed = runs_needed_for_share(pooled, tally.costs, tally.runs);
    if (tally.runs > 1) pooled.interval = interval_of_share(pooled, whole, tally.runs, confidence);
  } else if (kind == Kind::mean_wait || kind == Kind::messages_per_grant) {
    pooled = quotient_of_groups(groups, 1);
    pooled.method = kind == Kind::mean_wait ? "of all waits" : "of all runs together";
    // On the scale of logarithms, since a few long waits skew the error.
    if (const double half = tally.runs > 1 ? half_width(pooled.influence, confidence) : 0; half > 0)
      pooled.interval = {pooled.value * std::exp(-half / pooled.value),
                         pooled.value * std::exp(std::min(half / pooled.value, 5.0))};
  } else {
    const Pooled exact = quotient_of_groups(groups, 1 / units_per_one(question.unit));
    pooled = mean_of_runs(question, number, confidence);
    pooled.value = exact.value;
    pooled.influence = exact.influence;
  }
  // Counts have intervals of their own for what is rare.
  if (question.unit == MetricUnit::duration || kind == Kind::messages_per_grant)
    pooled.runs_needed = runs_needed_for(pooled, tally.runs);
  if (pooled.runs_needed > 0) pooled.interval.reset();
  pooled.is_lower_bound = sums.lower_bounds > 0;
  return pooled;
}

Pooled paired_difference(const Pooled& one, const Pooled& other, double confidence) {
  Pooled difference{.value = one.value - other.value, .influence = one.influence};
  difference.runs_needed = std::max(one.runs_needed, other.runs_needed);
  if (one.influence.size() < 2 || other.influence.size() < 2 || difference.runs_needed > 0) return difference;
  difference.influence.resize(std::max(one.influence.size(), other.influence.size()));
  for (std::size_t i = 0; i < other.influence.size(); ++i) difference.influence[i] -= other.influence[i];
  const double half = half_width(difference.influence, confidence) + std::hypot(one.resolution, other.resolution);
  difference.interval = {difference.value - half, difference.value + half};
  // If the sides differ in no run or in a few, the pairs say too little. Each side's own interval allows for what it
  // has not seen, so they are combined (Newcombe, 1998).
  if (one.is_share_of_acquires && (half == 0 || groups_needed(difference.influence) > run_groups)) {
    const Interval own = one.estimate().interval, others = other.estimate().interval;
    difference.interval = {
        difference.value - std::max(half, std::hypot(one.value - own.low, others.high - other.value)),
        difference.value + std::max(half, std::hypot(own.high - one.value, other.value - others.low))};
  }
  return difference;
}

std::optional<Estimate> estimate_of_sums(const QuotientSums& sums, std::uint64_t runs, double unit, double confidence) {
  if (sums.whole == 0) return std::nullopt;
  const double whole = to_double(sums.whole), quotient = to_double(sums.part) / whole,
               count = static_cast<double>(runs);
  const double squares = to_double(sums.part_squared) - 2 * quotient * to_double(sums.product) +
                         quotient * quotient * to_double(sums.whole_squared);
  const double half = runs < 2 ? 0
                               : student_quantile(count - 1, confidence) *
                                     std::sqrt(std::max(squares, 0.0) * count / (count - 1)) / whole;
  return Estimate{quotient * unit, {std::max(quotient - half, 0.0) * unit, (quotient + half) * unit}};
}

Estimate share_of_waits(const CostTally& tally, std::size_t bucket, std::uint64_t runs, double confidence) {
  const Pooled share = share_up_to(tally.waits, bucket, runs);
  if (runs < 2 || share.value == 0 || share.value == 1) return share.estimate();
  return {share.value, interval_of_share(share, static_cast<double>(tally.measured), runs, confidence)};
}

}  // namespace lockstep
