#include "lab/report/plain_numbers.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>

#include "sim/kernel/duration_text.hpp"

namespace lockstep {
namespace {

std::string without_zeros(std::string text) {
  if (text.find('.') == std::string::npos) return text;
  while (text.back() == '0') text.pop_back();
  if (text.back() == '.') text.pop_back();
  return text;
}

/// The share in percent, without the sign. Near 0 and near 100 it has two digits of what is missing to them.
std::string percent_digits(double share) {
  const double value = std::clamp(share, 0.0, 1.0) * 100;
  const double from_end = std::min(value, 100 - value);
  if (from_end <= 0 || from_end >= 10) return fmt::format("{:.0f}", value);
  constexpr int decimals_max = 8;
  const int decimals = 1 - static_cast<int>(std::floor(std::log10(from_end)));
  return fmt::format("{:.{}f}", value, std::min(decimals, decimals_max));
}

std::string three_digits(double value) {
  const double size = std::fabs(value);
  return without_zeros(fmt::format("{:.{}f}", value, size >= 100 ? 0 : size >= 10 ? 1 : 2));
}

struct TimeUnit {
  double ns;
  std::string_view name;
};
TimeUnit unit_of(double ns) {
  constexpr std::array<TimeUnit, 4> units = {{{1e9, "s"}, {1e6, "ms"}, {1e3, "us"}, {1, "ns"}}};
  for (const TimeUnit& unit : units)
    if (std::fabs(ns) >= unit.ns) return unit;
  return units.back();
}

/// 1 / rate with two digits: 920, 1 500, 2.5.
std::string so_many(double rate) {
  const double number = 1 / rate;
  if (number < 10) return without_zeros(fmt::format("{:.1f}", number));
  return two_digits(number);
}

// From one in ten on a share says more than "1 in 3.8"; and what happens more than once to each has no share.
bool is_seldom(double rate) { return rate < 0.1; }
bool is_share(double rate) { return rate < 1; }

}  // namespace

std::string short_number(double value) {
  if (value == 0) return "0";
  const double size = std::fabs(value);
  if (size >= 0.001 && size < 1e6) {
    const int digits = size >= 1000 ? 0 : 3 - static_cast<int>(std::floor(std::log10(size)));
    return without_zeros(fmt::format("{:.{}f}", value, std::clamp(digits, 0, 6)));
  }
  return fmt::format("{:.3g}", value);
}

std::string short_time(double ns) { return duration_text(nearest_duration(ns), DurationStyle::brief); }

std::string long_time(double ns) {
  struct Unit {
    double seconds;
    std::string_view name;
  };
  constexpr std::array<Unit, 4> units = {{{1, "second"}, {60, "minute"}, {3600, "hour"}, {86400, "day"}}};
  const double seconds = ns / 1e9;
  if (seconds < 1) return short_time(ns);
  const Unit* unit = &units[0];
  for (const Unit& larger : units)
    if (seconds >= 2 * larger.seconds || std::fabs(seconds - larger.seconds) < 1e-9) unit = &larger;
  const double count = seconds / unit->seconds;
  const std::string digits = count < 10 ? without_zeros(fmt::format("{:.1f}", count))
                                        : grouped(static_cast<std::uint64_t>(std::llround(count)));
  return fmt::format("{} {}{}", digits, unit->name, digits == "1" ? "" : "s");
}

std::string grouped(std::uint64_t number) {
  std::string text = fmt::format("{}", number);
  if (text.size() <= 4) return text;
  for (std::size_t at = text.size(); at > 3;) text.insert(at -= 3, 1, ' ');
  return text;
}

std::string two_digits(double number) {
  constexpr double most = 1e18;
  if (number >= most) return "a million million million";
  if (number < 10) return grouped(static_cast<std::uint64_t>(std::llround(number)));
  const double unit = std::pow(10.0, std::floor(std::log10(number)) - 1);
  return grouped(static_cast<std::uint64_t>(std::llround(std::round(number / unit) * unit)));
}

std::string percent(double share) { return without_zeros(percent_digits(share)) + " %"; }

std::string percent_change(const Estimate& change) {
  const auto signed_digits = [](double share) {
    return (share < 0 ? "-" : share > 0 ? "+" : "") + percent_digits(std::fabs(share));
  };
  return fmt::format("{} % ({} to {})", signed_digits(change.value), signed_digits(change.interval.low),
                     signed_digits(change.interval.high));
}

std::string percent(const Interval& shares) {
  return percent_digits(shares.low) + " to " + percent_digits(shares.high) + " %";
}

std::string percent(const Estimate& share) {
  if (share.value == 0) return "below " + percent(share.interval.high);
  return fmt::format("{} % ({} to {})", percent_digits(share.value), percent_digits(share.interval.low),
                     percent_digits(share.interval.high));
}

std::string change(const Estimate& difference, double unit, std::string_view unit_name) {
  const Interval interval{difference.interval.low / unit, difference.interval.high / unit};
  // Two digits of the larger end tell how much is known.
  const double size = std::max(std::fabs(interval.low), std::fabs(interval.high));
  const int decimals = size > 0 ? std::clamp(1 - static_cast<int>(std::floor(std::log10(size))), 0, 9) : 0;
  const auto digits = [decimals](double value) { return fmt::format("{:+.{}f}", value == 0 ? 0 : value, decimals); };
  return fmt::format("{}{} ({} to {})", digits(difference.value / unit), unit_name, digits(interval.low),
                     digits(interval.high));
}

std::string mean_words(const Estimate& mean, MetricUnit kind) {
  if (kind == MetricUnit::share) return percent(mean);
  const bool is_time = kind == MetricUnit::duration;
  const TimeUnit unit = is_time ? unit_of(mean.value) : TimeUnit{1, kind == MetricUnit::rate ? "/s" : ""};
  if (mean.interval.width() == 0) return fmt::format("{}{}{}", three_digits(mean.value / unit.ns), is_time ? " " : "", unit.name);
  return fmt::format("{}{}{} ({} to {})", three_digits(mean.value / unit.ns), is_time ? " " : "", unit.name,
                     three_digits(mean.interval.low / unit.ns), three_digits(mean.interval.high / unit.ns));
}

std::string odds(double rate) {
  if (is_seldom(rate)) return "1 in " + so_many(rate);
  return is_share(rate) ? percent(rate) : without_zeros(fmt::format("{:.1f}", rate)) + " each";
}

std::string odds(const Estimate& rate) {
  const Interval& interval = rate.interval;
  if (rate.value == 0) return "below " + odds(interval.high);
  if (is_seldom(rate.value)) {
    const std::string most = interval.low > 0 ? " to " + so_many(interval.low) : " or more";
    return fmt::format("1 in {} ({}{})", so_many(rate.value), so_many(interval.high), most);
  }
  if (is_share(rate.value) && is_share(interval.high)) return percent(rate);
  return fmt::format("{:.1f} each ({:.1f} to {:.1f})", rate.value, interval.low, interval.high);
}

}  // namespace lockstep
