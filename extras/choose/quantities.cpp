#include "extras/choose/quantities.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>

#include "lab/report/plain_numbers.hpp"
#include "sim/kernel/duration_text.hpp"

namespace lockstep::choose {

Duration scaled(Duration length, double factor) {
  return Duration(static_cast<std::int64_t>(std::min(static_cast<double>(length.count()) * factor, 1e17)));
}

double ratio(Duration a, Duration b) { return static_cast<double>(a.count()) / static_cast<double>(b.count()); }

Duration rounded_down(Duration length) {
  Duration unit = 1ns;
  while (length / unit >= 100) unit *= 10;
  if (unit >= 10s && length / unit < 30) unit /= 2;
  return length / unit * unit;
}

double share_over(const Distribution& distribution, Duration length) {
  double low = 0;
  double high = 1;
  for (int i = 0; i < 46; ++i) {
    const double middle = (low + high) / 2;
    (distribution.quantile(middle) <= length ? low : high) = middle;
  }
  return 1 - high;
}

Duration exceeded_by(const Distribution& distribution, double share) {
  return scaled(distribution.quantile(std::clamp(1 - share, 1e-15, 1 - 1e-15)), 1);
}

std::string count_words(double count) {
  if (count >= 9.95) return two_digits(count);
  if (count >= 0.095) return fmt::format("{:g}", std::round(count * 10) / 10);
  if (count <= 0) return "0";
  return fmt::format("{:.{}f}", count, -static_cast<int>(std::floor(std::log10(count / 0.95))));
}

std::string setting_words(Duration length) { return duration_text(length, DurationStyle::setting); }

std::string about(Duration length) { return duration_text(length, DurationStyle::estimate); }

std::string rate_words(Duration interval) {
  if (interval == Duration::max()) return "never";
  constexpr auto units = std::to_array<std::pair<const char*, Duration>>(
      {{"a second", 1s}, {"a minute", 1min}, {"an hour", 1h}, {"a day", 24h}, {"a month", 720h}, {"a year", 8760h}});
  // A whole number in a unit of up to a day is most likely what was typed.
  for (const auto& [name, length] : units) {
    const double count = ratio(length, interval);
    if (length <= 24h && count >= 1 && count < 1e5 && std::fabs(count / std::round(count) - 1) < 1e-7)
      return fmt::format("{} {}", grouped(static_cast<std::uint64_t>(std::llround(count))), name);
  }
  for (const auto& [name, length] : units)
    if (interval <= length) return fmt::format("{} {}", count_words(ratio(length, interval)), name);
  return count_words(ratio(8760h, interval)) + " a year";
}

}  // namespace lockstep::choose
