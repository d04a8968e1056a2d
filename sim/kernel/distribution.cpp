#include "sim/kernel/distribution.hpp"

#include <algorithm>
#include <cmath>
#include <limits>

#include "sim/kernel/assert.hpp"
#include "sim/kernel/math.hpp"

namespace lockstep {
namespace {

constexpr double z99 = 2.3263478740408408;  // the standard normal's 99th percentile

Duration rounded(double ns) {
  constexpr double limit = 1.0e18;  // 31 years; several of them may be added up and stay in range
  if (!(ns > -limit)) return Duration(static_cast<std::int64_t>(-limit));
  if (ns > limit) return Duration(static_cast<std::int64_t>(limit));
  const std::int64_t down = static_cast<std::int64_t>(ns);
  const double rest = ns - static_cast<double>(down);
  return Duration(rest >= 0.5 ? down + 1 : rest <= -0.5 ? down - 1 : down);
}

/// rounded(factor * math::exp(x)), several times faster. The quick result differs from that one in its last bits at
/// most, so both round to the same nanosecond unless the value is next to a half.
Duration rounded_exp(double factor, double x) {
  if (std::abs(x) < 700) [[likely]] {
    const double near = factor * math::quick_exp(x), whole = math::nearest_whole(near);
    if (std::abs(near - whole) < 0.5 - 1e-12 * std::abs(near)) [[likely]] return Duration(static_cast<std::int64_t>(whole));
  }
  return rounded(factor * math::exp(x));
}

double ns_of(Duration d) { return static_cast<double>(d.count()); }

/// The share of a standard normal below x, by bisection of the quantile: monotone and libm-free.
double normal_share_below(double x) {
  double low = 1e-12, high = 1.0 - 1e-12;
  if (math::normal_quantile(low) >= x) return low;
  if (math::normal_quantile(high) <= x) return high;
  for (int i = 0; i < 60; ++i) {
    const double middle = 0.5 * (low + high);
    (math::normal_quantile(middle) < x ? low : high) = middle;
  }
  return low;
}

/// The midpoint rule, with steps that shrink towards the tail.
Duration mean_of_bounded(const Distribution& distribution) {
  double sum = 0;
  for (double tail = 1; tail > 1e-12; tail *= 0.96) sum += 0.04 * tail * ns_of(distribution.quantile(1 - 0.98 * tail));
  return rounded(sum);
}

}  // namespace

Distribution Distribution::constant(Duration value) {
  Distribution d;
  d.base_ = value;
  return d;
}

Distribution Distribution::uniform(Duration min, Duration max) {
  SIM_ASSERT(min <= max, "a uniform distribution needs min <= max");
  Distribution d;
  d.kind_ = Family::uniform;
  d.base_ = min;
  d.width_ = static_cast<std::uint64_t>((max - min).count()) + 1;
  return d;
}

Distribution Distribution::normal(Duration mean, Duration standard_deviation, Duration min, Duration max) {
  SIM_ASSERT(min <= max && standard_deviation >= Duration(0), "a normal distribution needs min <= max and sd >= 0");
  Distribution d;
  d.kind_ = Family::normal;
  d.base_ = mean;
  d.scale_ns_ = ns_of(standard_deviation);
  d.min_ = min;
  d.max_ = max;
  if (d.scale_ns_ > 0) {
    d.low_ = normal_share_below(ns_of(min - mean) / d.scale_ns_);
    d.high_ = normal_share_below(ns_of(max - mean) / d.scale_ns_);
  }
  return d;
}

Distribution Distribution::lognormal(Duration median, double sigma) {
  SIM_ASSERT(median > Duration(0) && sigma >= 0, "a lognormal distribution needs median > 0 and sigma >= 0");
  Distribution d;
  d.kind_ = Family::lognormal;
  d.base_ = median;
  d.scale_ns_ = sigma;
  return d;
}

Distribution Distribution::lognormal_p99(Duration median, Duration p99) {
  SIM_ASSERT(p99 >= median && median > Duration(0), "a lognormal distribution needs p99 >= median > 0");
  return lognormal(median, math::log(ns_of(p99) / ns_of(median)) / z99);
}

Distribution Distribution::exponential(Duration mean, Duration min) {
  SIM_ASSERT(mean >= min, "an exponential distribution needs mean >= min");
  Distribution d;
  d.kind_ = Family::exponential;
  d.base_ = min;
  d.scale_ns_ = ns_of(mean - min);
  return d;
}

Distribution Distribution::pareto(Duration min, double alpha) {
  SIM_ASSERT(min > Duration(0) && alpha > 0, "a Pareto distribution needs min > 0 and alpha > 0");
  Distribution d;
  d.kind_ = Family::pareto;
  d.base_ = min;
  d.scale_ns_ = alpha;
  return d;
}

Distribution Distribution::empirical(std::vector<Duration> quantiles) {
  SIM_ASSERT(!quantiles.empty(), "an empirical distribution needs at least one value");
  std::sort(quantiles.begin(), quantiles.end());
  Distribution d;
  d.kind_ = Family::empirical;
  d.base_ = quantiles.front();
  d.values_ = std::make_shared<const std::vector<Duration>>(std::move(quantiles));
  return d;
}

Distribution Distribution::percentiles(std::vector<Percentile> given) {
  SIM_ASSERT(given.size() >= 2, "one percentile alone does not say how far the values lie apart");
  Curve curve;
  for (std::size_t i = 1; i < given.size(); ++i) {
    // Percent 100 is a maximum. It is reached a hundred times more rarely than the percentile before it, at p99.9 at
    // the earliest, and caps every draw.
    const bool is_maximum = given[i].percent == 100;
    if (is_maximum && i > 1 && given[i].value == given[i - 1].value) break;
    const double percent = is_maximum ? std::max(99.9, 100 - (100 - given[i - 1].percent) / 100) : given[i].percent;
    SIM_ASSERT(given[i - 1].percent < given[i].percent && given[i - 1].value < given[i].value &&
                   given[i - 1].value > Duration(0),
               "percentiles grow");
    const double from = math::normal_quantile(given[i - 1].percent / 100);
    const double to = math::normal_quantile(percent / 100);
    const double low = math::log(ns_of(given[i - 1].value)), high = math::log(ns_of(given[i].value));
    const double slope = (high - low) / (to - from);
    curve.lines.push_back({to, low - slope * from, slope});
  }
  curve.lines.back().until = std::numeric_limits<double>::infinity();
  curve.given = std::move(given);
  Distribution d;
  d.kind_ = Family::percentiles;
  if (curve.given.back().percent == 100) d.max_ = curve.given.back().value;
  d.curve_ = std::make_shared<const Curve>(std::move(curve));
  d.base_ = d.quantile(0.5);
  return d;
}

double Distribution::normal_at(double u) { return math::normal_quantile(std::min(std::max(u, 1e-12), 1.0 - 1e-12)); }

Duration Distribution::from_normal(double z) const {
  if (kind_ == Family::lognormal) return rounded_exp(ns_of(base_), scale_ns_ * z);
  auto line = curve_->lines.begin();
  while (z > line->until) ++line;
  const Duration value = rounded_exp(1, line->at_zero + line->slope * z);
  return max_ > Duration(0) ? std::min(value, max_) : value;
}

Duration Distribution::quantile(double u) const {
  switch (kind_) {
    case Family::constant:
      return base_;
    case Family::uniform:
      return base_ + Duration(std::min(static_cast<std::int64_t>(u * static_cast<double>(width_)),
                                       static_cast<std::int64_t>(width_ - 1)));
    case Family::exponential:
      return base_ + rounded(-math::log(1.0 - u) * scale_ns_);
    case Family::pareto:
      return rounded_exp(ns_of(base_), -math::log(1.0 - u) / scale_ns_);
    case Family::lognormal:
    case Family::percentiles:
      return from_normal(normal_at(u));
    case Family::normal: {
      if (scale_ns_ == 0) return std::clamp(base_, min_, max_);
      const double p = low_ + u * (high_ - low_);
      return std::clamp(base_ + rounded(scale_ns_ * math::normal_quantile(p)), min_, max_);
    }
    case Family::empirical: {
      const auto& values = *values_;
      const double place = u * static_cast<double>(values.size() - 1);
      const std::size_t below = std::min(static_cast<std::size_t>(place), values.size() - 1);
      const std::size_t above = std::min(below + 1, values.size() - 1);
      return values[below] + rounded((place - static_cast<double>(below)) * ns_of(values[above] - values[below]));
    }
  }
  return base_;
}

Duration Distribution::residual(Duration elapsed, double u) const {
  if (kind_ == Family::exponential && elapsed >= base_) return rounded(-math::log(1.0 - u) * scale_ns_);
  // The share of the distribution that is over by `elapsed`, found by bisection: the quantile is monotone.
  double low = 0.0, high = 1.0;
  for (int i = 0; i < 60; ++i) {
    const double middle = 0.5 * (low + high);
    (quantile(middle) <= elapsed ? low : high) = middle;
  }
  const double conditional = std::min(high + u * (1.0 - high), 1.0 - 0x1.0p-53);
  return std::max(quantile(conditional) - elapsed, Duration(0));
}

Duration Distribution::expected() const {
  switch (kind_) {
    case Family::constant:
      return base_;
    case Family::uniform:
      return base_ + Duration(static_cast<std::int64_t>(width_ / 2));
    case Family::exponential:
      return base_ + rounded(scale_ns_);
    case Family::lognormal:
      return rounded(ns_of(base_) * math::exp(0.5 * scale_ns_ * scale_ns_));
    case Family::percentiles: {
      if (max_ > Duration(0)) return mean_of_bounded(*this);
      // Of each piece, the part of its lognormal's mean that comes from there.
      double sum = 0, before = 0;
      for (const Curve::Line& line : curve_->lines) {
        const bool is_last = &line == &curve_->lines.back();
        const double whole = math::exp(line.at_zero + 0.5 * line.slope * line.slope);
        const double below = is_last ? 1.0 : normal_share_below(line.until - line.slope);
        sum += whole * (below - before);
        if (!is_last) before = normal_share_below(line.until - (&line + 1)->slope);
      }
      return rounded(sum);
    }
    case Family::pareto:
      return scale_ns_ > 1.0 ? rounded(ns_of(base_) * scale_ns_ / (scale_ns_ - 1.0)) : quantile(0.5);
    case Family::normal:
    case Family::empirical: {
      constexpr int parts = 64;
      double sum = 0;
      for (int i = 0; i < parts; ++i) sum += ns_of(quantile((i + 0.5) / parts));
      return rounded(sum / parts);
    }
  }
  return base_;
}

Duration Distribution::smallest() const { return quantile(0.0); }

bool operator==(const Distribution& a, const Distribution& b) {
  if (a.kind_ != b.kind_ || a.base_ != b.base_ || a.scale_ns_ != b.scale_ns_ || a.width_ != b.width_) return false;
  if (a.min_ != b.min_ || a.max_ != b.max_) return false;
  if (a.kind_ == Distribution::Family::percentiles && a.given() != b.given()) return false;
  if (a.values_ == nullptr || b.values_ == nullptr) return a.values_ == b.values_;
  return *a.values_ == *b.values_;
}

}  // namespace lockstep
