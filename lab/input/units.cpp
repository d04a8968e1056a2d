#include "lab/input/units.hpp"

#include <fmt/format.h>

#include <array>
#include <utility>

#include "sim/kernel/ascii.hpp"
#include "lab/input/limits.hpp"
#include "lab/input/scanning.hpp"
#include "sim/kernel/duration_text.hpp"

namespace lockstep {
namespace {

struct Unit {
  std::string_view name;
  Duration length;
};

constexpr std::array<Unit, 6> units = {{{"ns", Duration(1)},
                                        {"us", Duration(1'000)},
                                        {"ms", Duration(1'000'000)},
                                        {"s", Duration(1'000'000'000)},
                                        {"min", Duration(60'000'000'000)},
                                        {"h", Duration(3'600'000'000'000)}}};

/// What people write when they mean one of the units.
constexpr std::array<std::pair<std::string_view, std::string_view>, 20> nicknames = {
    {{"nsec", "ns"},     {"nanos", "ns"},  {"\xC2\xB5s", "us"}, {"\xCE\xBCs", "us"}, {"usec", "us"},
     {"micros", "us"},   {"msec", "ms"},   {"millis", "ms"},    {"sec", "s"},        {"secs", "s"},
     {"second", "s"},    {"seconds", "s"}, {"m", "min"},        {"mins", "min"},     {"minute", "min"},
     {"minutes", "min"}, {"hr", "h"},      {"hrs", "h"},        {"hour", "h"},       {"hours", "h"}}};

/// digits * 10^exponent. At most 18 significant digits, so that everything below fits into 128 bits.
struct Decimal {
  bool negative = false;
  std::uint64_t digits = 0;
  int exponent = 0;
};

bool is_digit(char c) { return c >= '0' && c <= '9'; }

/// Reads a decimal number from the front of `text` and removes it from there. Digits after the 18th are dropped
/// when they are `surplus` (a measuring program prints more than it measured), and otherwise not a number.
enum class LongNumber { refused, surplus };
std::optional<Decimal> take_decimal(std::string_view& text, LongNumber long_number = LongNumber::refused) {
  Decimal result;
  std::size_t at = 0;
  if (at < text.size() && text[at] == '-') {
    result.negative = true;
    ++at;
  }
  bool any = false, point = false;
  int significant = 0;
  for (; at < text.size(); ++at) {
    const char c = text[at];
    if (c == '.' && !point && any && at + 1 < text.size() && is_digit(text[at + 1])) {
      point = true;
      continue;
    }
    if (!is_digit(c)) break;
    any = true;
    if (result.digits == 0 && c == '0') {
      if (point) --result.exponent;
      continue;
    }
    if (++significant > 18) {
      if (long_number == LongNumber::refused || significant > 400) return std::nullopt;
      if (!point) ++result.exponent;
      continue;
    }
    result.digits = result.digits * 10 + static_cast<std::uint64_t>(c - '0');
    if (point) --result.exponent;
  }
  if (!any || result.exponent < -400) return std::nullopt;
  text.remove_prefix(at);
  return result;
}

/// Reads "e-3" from the front of `text`, if it is there, and applies it.
bool take_exponent(std::string_view& text, Decimal& number) {
  if (text.empty() || (text[0] != 'e' && text[0] != 'E')) return true;
  std::size_t at = 1;
  bool negative = false;
  if (at < text.size() && (text[at] == '-' || text[at] == '+')) negative = text[at++] == '-';
  if (at >= text.size() || !is_digit(text[at])) return false;
  int value = 0;
  for (; at < text.size() && is_digit(text[at]); ++at) {
    value = value * 10 + (text[at] - '0');
    if (value > 400) return false;
  }
  number.exponent += negative ? -value : value;
  text.remove_prefix(at);
  return true;
}

using Int128 = __int128;

struct Scaled {
  Int128 value = 0;
  bool exact = true;
  bool too_large = false;
};

/// number * unit in nanoseconds, rounded half away from zero.
Scaled scale(const Decimal& number, Duration unit) {
  Int128 value = Int128{number.digits} * unit.count();  // < 10^18 * 3.6 * 10^12
  constexpr Int128 large = Int128{INT64_MAX};
  int exponent = number.exponent;
  for (; exponent > 0 && value != 0; --exponent) {
    value *= 10;
    if (value > large) return {0, true, true};
  }
  bool exact = true;
  Int128 divisor = 1;
  for (; exponent < 0; ++exponent) {
    divisor *= 10;
    if (divisor > 2 * value * 10) break;  // rounds to zero anyway
  }
  if (divisor > 1) {
    exact = value % divisor == 0;
    value = (value + divisor / 2) / divisor;
  }
  if (value > large) return {0, true, true};
  return {number.negative ? -value : value, exact, false};
}

std::string suggest_duration(std::string_view number, std::string_view unit) {
  const std::string word(trimmed(unit));
  if (unit_named(word)) return std::string(number) + word;
  for (const auto& [nickname, name] : nicknames) {
    if (nickname == word) return std::string(number) + std::string(name);
  }
  return "";
}

}  // namespace

std::optional<Duration> unit_named(std::string_view name) {
  for (const Unit& unit : units) {
    if (unit.name == name) return unit.length;
  }
  return std::nullopt;
}

ParsedDuration parse_duration(std::string_view text) { return parse_duration(text, limits::any_duration); }

ParsedDuration parse_duration(std::string_view text, Duration longest) {
  std::string_view rest = text;
  while (!rest.empty() && rest.front() == ' ') rest.remove_prefix(1);
  const std::string_view from_number = rest;
  const std::optional<Decimal> number = take_decimal(rest);
  if (!number) return {};
  const std::string_view digits = from_number.substr(0, from_number.size() - rest.size());
  const std::optional<Duration> unit = unit_named(rest);
  if (!unit || from_number.size() != text.size()) return {std::nullopt, "", suggest_duration(digits, rest)};
  const Scaled scaled = scale(*number, *unit);
  const Int128 limit = longest.count();
  if (scaled.too_large || scaled.value > limit || scaled.value < -limit) {
    return {std::nullopt, "longer than " + format_duration(longest), ""};
  }
  if (!scaled.exact) return {std::nullopt, "finer than a nanosecond", ""};
  return {Duration(static_cast<std::int64_t>(scaled.value)), "", ""};
}

std::string format_duration(Duration duration) { return duration_text(duration, DurationStyle::scenario); }

/// Rates are also told per day, week, month (of 30 days) and year.
static std::optional<Duration> period_named(std::string_view name) {
  constexpr Duration day = std::chrono::hours(24);
  if (name == "day") return day;
  if (name == "week") return 7 * day;
  if (name == "month") return 30 * day;
  if (name == "year") return 365 * day;
  return unit_named(name);
}

std::optional<Duration> parse_rate(std::string_view text) {
  const std::optional<Decimal> number = take_decimal(text);
  if (!number || number->negative || number->digits == 0) return std::nullopt;
  if (text.empty() || text.front() != '/') return std::nullopt;
  const std::optional<Duration> unit = period_named(text.substr(1));
  if (!unit) return std::nullopt;
  // unit / (digits * 10^exponent); the exponent is never positive here.
  Int128 numerator = unit->count();
  for (int exponent = number->exponent; exponent < 0; ++exponent) {
    numerator *= 10;
    if (numerator > Int128{limits::any_duration.count()} * Int128{number->digits} * 2) return std::nullopt;
  }
  const Int128 mean = (numerator + Int128{number->digits} / 2) / Int128{number->digits};
  if (mean > limits::any_duration.count() || mean == 0) return std::nullopt;
  return Duration(static_cast<std::int64_t>(mean));
}

std::string format_rate(Duration interval) {
  std::string shortest;
  for (const auto& [unit, name] : {std::pair(1'000'000'000.0, "s"), {60e9, "min"}, {3600e9, "h"}}) {
    for (const int digits : {3, 6, 9, 12, 15, 17}) {
      std::string text = fmt::format("{:.{}f}", unit / static_cast<double>(interval.count()), digits);
      while (text.back() == '0') text.pop_back();
      if (text.back() == '.') text.pop_back();
      text += std::string("/") + name;
      if (parse_rate(text) != interval) continue;
      if (shortest.empty() || text.size() < shortest.size()) shortest = text;
      break;
    }
  }
  return shortest.empty() ? "1/s" : shortest;
}

std::optional<ShareOfTtl> parse_share_of_ttl(std::string_view text) {
  using namespace scanning;
  constexpr std::size_t length_max = 40;  // so that no product overflows
  if (text.size() > length_max) return std::nullopt;
  ShareOfTtl share;
  bool has_ttl = false;
  for (bool divides = false;;) {
    text = stripped(text);
    if (equal_ignoring_case(text.substr(0, 3), "ttl")) {
      if (divides || std::exchange(has_ttl, true)) return std::nullopt;
      text.remove_prefix(3);
    } else {
      const std::optional<Duration> billionths = parse_measured(take_while(text, "0123456789."), 1s);
      if (!billionths || *billionths <= Duration(0)) return std::nullopt;
      (divides ? share.denominator : share.numerator) *= static_cast<double>(billionths->count()) / 1e9;
    }
    text = stripped(text);
    if (text.empty()) return has_ttl ? std::optional(share) : std::nullopt;
    divides = skip(text, "/");
    if (!divides && !skip(text, "*") && !equal_ignoring_case(text.substr(0, 3), "ttl")) return std::nullopt;
  }
}

std::optional<double> parse_percentile(std::string_view name) {
  if (name == "median") return 50;
  if (name.empty() || name.front() != 'p') return std::nullopt;
  std::string_view rest = name.substr(1);
  const std::optional<Decimal> number = take_decimal(rest);
  constexpr int finest = -8;  // beyond, no sum of runs has enough draws to tell
  if (!number || !rest.empty() || number->negative || number->digits == 0 || number->exponent < finest)
    return std::nullopt;
  // One division of whole numbers, so that it is the number that the text says, to the last bit.
  double whole = 1;
  for (int exponent = number->exponent; exponent < 0; ++exponent) whole *= 10;
  const double percent = static_cast<double>(number->digits) / whole;
  return percent < 100 ? std::optional(percent) : std::nullopt;
}

std::string name_of_percentile(double percent) {
  return percent == 50 ? "median" : percent == 100 ? "max" : fmt::format("p{}", percent);
}

std::optional<Duration> parse_measured(std::string_view text, Duration unit) {
  std::string_view rest = trimmed(text);
  std::optional<Decimal> number = take_decimal(rest, LongNumber::surplus);
  if (!number || !take_exponent(rest, *number) || !rest.empty()) return std::nullopt;
  const Scaled scaled = scale(*number, unit);
  const Int128 limit = limits::any_duration.count();
  if (scaled.too_large || scaled.value > limit || scaled.value < -limit) return std::nullopt;
  return Duration(static_cast<std::int64_t>(scaled.value));
}

}  // namespace lockstep
