#include "lab/input/typed_values.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "lab/input/limits.hpp"
#include "lab/input/problem.hpp"
#include "lab/input/scanning.hpp"
#include "lab/input/units.hpp"
#include "sim/kernel/ascii.hpp"

namespace lockstep::typing {
namespace {

using namespace scanning;

constexpr Duration day = std::chrono::hours(24);
constexpr std::string_view decimal = "0123456789.";

template <typename T>
Typed<T> failure(std::string_view expected, std::string_view found) {
  return {std::nullopt, fmt::format("expected {}, found {}", expected, quote(found))};
}

std::string normalized(std::string_view text) { return lower(stripped(text)); }

/// Removes "12", ".5" or "1.5e-3" from the front, and returns it as parse_measured reads it.
std::string take_number(std::string_view& text) {
  std::string number(take_while(text, decimal));
  if (number.starts_with('.')) number.insert(0, "0");
  if (skip(text, "e")) number += "e" + std::string(take_while(text, "+-0123456789"));
  return number;
}

/// "1h 30m", "2 days, 0:14:46": units must get smaller from left to right.
std::optional<Duration> sum_of_terms(std::string_view text) {
  if (text.empty()) return std::nullopt;
  Duration sum{0}, previous = Duration::max();
  const auto add = [&](const std::string& number, std::optional<Duration> unit) {
    const auto term = unit && *unit < previous ? parse_measured(number, *unit) : std::nullopt;
    if (!term) return false;
    sum += *term;
    previous = *unit;
    return sum <= limits::any_duration;
  };
  while (!text.empty()) {
    const std::string number = take_number(text);
    if (text.starts_with(':')) {
      if (!consists_of(number, digits) || !add(number, std::chrono::hours(1))) return std::nullopt;
      for (const Duration unit : {Duration(60s), Duration(1s)}) {
        const Duration before = sum;
        if (!skip(text, ":") || !add(take_number(text), unit) || sum - before >= 60 * unit) return std::nullopt;
      }
    } else if (!add(number, parse_typed_unit(stripped(take_until(text, decimal), " ,")))) {
      return std::nullopt;
    }
  }
  return sum;
}

/// ISO 8601 without the leading P. Before the T, an M is a month, which has no fixed length.
std::optional<Duration> iso_duration(std::string_view text) {
  const std::string_view date = take_until(text, "t");
  skip(text, "t");
  if (!date.empty() && !date.ends_with('d') && !date.ends_with('w')) return std::nullopt;
  return sum_of_terms(std::string(date) + std::string(text));
}

std::optional<Duration> period_of(std::string_view text) {
  text = stripped(text);
  if (is_among(text, {"night", "nightly", "daily"})) return day;
  if (text == "hourly") return day / 24;
  if (text == "weekly") return 7 * day;
  if (is_among(text, {"mo", "month", "monthly"})) return 30 * day;
  if (is_among(text, {"quarter", "quarterly"})) return 365 * day / 4;
  if (is_among(text, {"y", "yr", "year", "yearly", "annually"})) return 365 * day;
  if (const auto unit = parse_typed_unit(text)) return unit;
  return parse_typed_duration(text).value;
}

/// Removes "10k", "10,000", "1.5 million" or "twice" from the front. The count is in millionths.
std::optional<std::int64_t> take_count(std::string_view& text) {
  std::int64_t one = 1'000'000;
  if (skip(text, "once")) return one;
  if (skip(text, "twice")) return 2 * one;
  std::string number = take_number(text);
  while (consists_of(number, digits) && number[0] != '0' && text.find_first_of(", _") == 0 &&
         text.find_first_not_of(digits, 1) == 4) {
    text.remove_prefix(1);
    number += take_number(text);
  }
  std::string_view rest = stripped(text);
  const std::string_view word = take_while(rest, letters);
  if (is_among(word, {"k", "thousand", "m", "million"})) {
    one *= word[0] == 'm' ? 1'000'000 : 1'000;
    text = rest;
  } else if (skip(text, "k")) {
    one *= 1'000;
  }
  const auto count = parse_measured(number, Duration(one));
  return count ? std::optional(count->count()) : std::nullopt;
}

/// What follows a count: "/day", "jobs per hour", "rps".
std::optional<Duration> period_after_count(std::string_view text) {
  text = stripped(text);
  for (const std::string_view noun : {"times", "x", "jobs", "job", "runs", "requests", "req", "ops"}) {
    if (skip(text, noun)) break;
  }
  text = stripped(text);
  if (is_among(text, {"rps", "qps", "tps", "hz"})) return 1s;
  if (is_among(text, {"rpm", "qpm", "tpm"})) return 60s;
  for (const std::string_view word : {"/", "per ", "a ", "an ", "every ", "in "}) {
    if (skip(text, word)) return period_of(text);
  }
  return text.ends_with("ly") ? period_of(text) : std::nullopt;
}

std::optional<Duration> interval_of(std::string_view text) {
  skip(text, "@");
  if (skip(text, "every ") || (consists_of(text, letters) && text.ends_with("ly"))) return period_of(text);
  const auto count = take_count(text);
  const auto period = period_after_count(text);
  if (!count || *count == 0 || !period) return std::nullopt;
  const __int128 mean = (__int128{period->count()} * 1'000'000 + *count / 2) / *count;
  if (mean > limits::any_duration.count()) return std::nullopt;
  return Duration(static_cast<std::int64_t>(mean));
}

std::optional<double> percent_named(std::string name) {
  if (is_among(name, {"max", "maximum", "p100"})) return 100;
  if (name.size() > 3 && name.starts_with("p99") && name.find('.') == name.npos) name.insert(3, ".");
  return parse_percentile(name);
}

Typed<Distribution> percentiles_of(std::string_view text, std::string_view typed) {
  constexpr std::string_view separators = " \t\n,;=:";
  const auto wrong = [typed](std::string_view expected) { return failure<Distribution>(expected, typed); };
  std::vector<Percentile> given;
  while (!text.empty()) {
    const auto percent = percent_named(std::string(take_until(text, separators)));
    take_while(text, separators);
    const std::string_view from_value = text;
    for (auto rest = text; !rest.empty() && !percent_named(std::string(take_until(rest, separators))); text = rest) {
      take_while(rest, separators);
    }
    const auto value =
        parse_typed_duration(stripped(from_value.substr(0, from_value.size() - text.size()), separators));
    if (!value.value) return {std::nullopt, value.error};
    if (!percent || *value.value == 0s) return wrong("percentiles longer than zero");
    given.push_back({*percent, *value.value});
  }
  if (given.size() < 2) return wrong("two percentiles or more, such as \"p50 5ms, p99 50ms\"");
  if (given.size() > limits::percentiles) return wrong(fmt::format("at most {} percentiles", limits::percentiles));
  std::sort(given.begin(), given.end(), [](const Percentile& a, const Percentile& b) { return a.percent < b.percent; });
  for (std::size_t i = 1; i < given.size(); ++i) {
    const std::string name = name_of_percentile(given[i].percent), before = name_of_percentile(given[i - 1].percent);
    if (name == before) return wrong(name + " only once");
    const bool only_caps = i > 1 && given[i].percent == 100 && given[i].value == given[i - 1].value;
    if (given[i].value <= given[i - 1].value && !only_caps) return wrong(name + " to be longer than " + before);
  }
  const Distribution distribution = Distribution::percentiles(std::move(given));
  if (distribution.expected() > limits::any_duration) return wrong("a \"max\" with percentiles that rise so steeply");
  return {distribution, ""};
}

Typed<Distribution> distribution_of(std::string_view text, std::string_view typed) {
  if (percent_named(std::string(text.substr(0, text.find_first_of(" \t=:"))))) return percentiles_of(text, typed);
  if (constexpr std::string_view printed = "uniform "; text.starts_with(printed)) text.remove_prefix(printed.size());
  for (const std::string_view dash : {"...", "..", " to ", "\xE2\x80\x93", "-"}) {
    const std::size_t at = text.find(dash);
    if (at == text.npos) continue;
    std::string from(stripped(text.substr(0, at)));
    std::string_view to = stripped(text.substr(at + dash.size()));
    const auto max = parse_typed_duration(to).value;
    take_number(to);
    if (consists_of(from, decimal) && parse_typed_unit(to)) from += to;  // "2-40s"
    const auto min = parse_typed_duration(from).value;
    if (!min || !max) continue;
    if (*min > *max) return failure<Distribution>("a range with the shorter duration first", typed);
    return {Distribution::uniform(*min, *max), ""};
  }
  return failure<Distribution>(R"(a duration ("30s"), a range ("2-40s") or percentiles ("p50 5ms, p99 50ms"))", typed);
}

}  // namespace
}  // namespace lockstep::typing

namespace lockstep {

std::optional<Duration> parse_typed_unit(std::string_view name) {
  using scanning::is_among;
  std::string word = typing::normalized(name);
  if (const auto unit = unit_named(word)) return unit;
  if (is_among(word, {"\xC2\xB5s", "\xCE\xBCs", "\xB5s"})) return 1us;
  if (word.size() > 2 && word.back() == 's') word.pop_back();
  if (is_among(word, {"nsec", "nano", "nanosecond"})) return 1ns;
  if (is_among(word, {"usec", "micro", "microsecond"})) return 1us;
  if (is_among(word, {"msec", "milli", "millisecond"})) return 1ms;
  if (is_among(word, {"sec", "second"})) return 1s;
  if (is_among(word, {"m", "min", "minute"})) return 60s;
  if (is_among(word, {"hr", "hour"})) return 3600s;
  if (is_among(word, {"d", "day"})) return typing::day;
  if (is_among(word, {"w", "wk", "week"})) return 7 * typing::day;
  return std::nullopt;
}

Typed<Duration> parse_typed_duration(std::string_view text) {
  const std::string word = typing::normalized(text);
  if (word == "0") return {0s, ""};
  const auto value = word.starts_with('p') ? typing::iso_duration(word.substr(1)) : typing::sum_of_terms(word);
  if (value) return {value, ""};
  const auto wrong = [text](std::string_view expected) { return typing::failure<Duration>(expected, text); };
  if (word.starts_with('-')) return wrong("a duration that is not negative");
  if (std::count(word.begin(), word.end(), ':') == 1) return wrong("h:mm:ss (two fields may be h:mm or mm:ss)");
  if (!parse_duration(word).reason.empty()) return wrong("at most " + format_duration(limits::any_duration));
  return wrong(R"(a duration with a unit, such as "30s", "5m" or "1m30s")");
}

Typed<Duration> parse_typed_rate(std::string_view text) {
  if (const auto exact = parse_rate(text)) return {exact, ""};
  const auto interval = typing::interval_of(typing::normalized(text));
  if (interval && *interval > 0s) return {interval, ""};
  return typing::failure<Duration>(R"(a rate above zero, such as "20/min", "10k/day", "50rps" or "every 5m")", text);
}

Typed<Distribution> parse_typed_distribution(std::string_view text) {
  if (const auto constant = parse_typed_duration(text).value) return {Distribution::constant(*constant), ""};
  return typing::distribution_of(typing::normalized(text), text);
}

}  // namespace lockstep
