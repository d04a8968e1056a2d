#include "lab/analysis/index/wording.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>

#include "sim/kernel/clock_segment.hpp"
#include "lab/analysis/index/short_times.hpp"
#include "sim/kernel/duration_text.hpp"

namespace lockstep::exports {
namespace {

constexpr std::int64_t second_ns = 1'000'000'000;
constexpr std::int64_t day_ns = 86'400 * second_ns;

constexpr std::array<std::int64_t, 10> powers_of_ten = {1,       10,        100,        1'000,       10'000,
                                                        100'000, 1'000'000, 10'000'000, 100'000'000, 1'000'000'000};

std::uint64_t magnitude(std::int64_t n) {
  return n < 0 ? 0 - static_cast<std::uint64_t>(n) : static_cast<std::uint64_t>(n);
}

/// `n` units of 10^-decimals, without trailing zeros.
std::string trimmed(std::uint64_t n, int decimals) {
  const auto unit = static_cast<std::uint64_t>(powers_of_ten.at(static_cast<std::size_t>(decimals)));
  std::string text = fmt::format("{}", n / unit);
  if (n % unit == 0) return text;
  text += fmt::format(".{:0{}}", n % unit, decimals);
  while (text.back() == '0') text.pop_back();
  return text;
}

}  // namespace

std::string seconds(std::int64_t ns, int decimals) { return decimal_seconds(Duration(ns), decimals); }

int decimals_needed(const Trace& trace) {
  int decimals = 3;
  for (const Fact& fact : trace.facts())
    while (decimals < 9 && fact.at.ns() % powers_of_ten.at(static_cast<std::size_t>(9 - decimals)) != 0) decimals += 3;
  return decimals;
}

std::string exact_length(Duration length) { return duration_text(length, DurationStyle::exact); }

std::string short_length(Duration length) { return duration_text(length, DurationStyle::brief); }

std::string with_short_times(std::string_view sentence) {
  const auto is_digit = [](char c) { return c >= '0' && c <= '9'; };
  const auto is_letter = [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); };
  struct Number {
    std::size_t begin, end;
    std::uint64_t billionths;
  };
  std::vector<Number> times;
  for (std::size_t i = 0; i < sentence.size(); ++i) {
    const bool may_begin = i == 0 || sentence[i - 1] == ' ' || sentence[i - 1] == '(';
    if (!may_begin || !is_digit(sentence[i])) continue;
    std::size_t end = i;
    while (end < sentence.size() && is_digit(sentence[end])) ++end;
    const std::size_t whole = end - i;
    if (whole > 9) continue;
    std::uint64_t value = 0;
    for (std::size_t d = i; d < end; ++d) value = value * 10 + static_cast<std::uint64_t>(sentence[d] - '0');
    std::size_t decimals = 0;
    if (end + 1 < sentence.size() && sentence[end] == '.' && is_digit(sentence[end + 1]))
      for (++end; end < sentence.size() && is_digit(sentence[end]) && decimals < 9; ++end, ++decimals)
        value = value * 10 + static_cast<std::uint64_t>(sentence[end] - '0');
    for (std::size_t d = decimals; d < 9; ++d) value *= 10;
    const std::string_view unit = sentence.substr(end, 3);
    const bool is_seconds = unit.substr(0, 2) == " s" && (unit.size() < 3 || !is_letter(unit[2]));
    if (is_seconds) times.push_back({i, end + 2, value});
    i = end;
  }
  std::vector<Duration> values;
  for (const Number& time : times) values.emplace_back(time.billionths);
  const ShortTimes words(values);
  std::string out;
  std::size_t copied = 0;
  for (const Number& time : times) {
    out += sentence.substr(copied, time.begin - copied);
    out += words(Duration(time.billionths));
    copied = time.end;
  }
  return out.append(sentence.substr(copied));
}

std::string rate_words(std::int64_t ppb) {
  if (ppb == 0) return "at the true rate";
  if (ppb == ClockSegment::rate_min) return "stands still";
  const bool is_percent = ppb >= 1'000'000 || ppb <= -1'000'000;
  return fmt::format("{}{} {}", ppb < 0 ? "-" : "+", trimmed(magnitude(ppb), is_percent ? 7 : 3),
                     is_percent ? "%" : "ppm");
}

std::string times_words(std::int64_t thousandths) { return trimmed(magnitude(thousandths), 3); }

std::string_view name_of(ClockKind clock) { return clock == ClockKind::wall ? "wall" : "monotonic"; }

std::string ordinal(std::int64_t n) {
  const std::int64_t tens = n % 100;
  if (tens >= 11 && tens <= 13) return fmt::format("{}th", n);
  switch (n % 10) {
    case 1:
      return fmt::format("{}st", n);
    case 2:
      return fmt::format("{}nd", n);
    case 3:
      return fmt::format("{}rd", n);
    default:
      return fmt::format("{}th", n);
  }
}

namespace {

constexpr std::uint64_t small_token = 1'000'000;

std::string leading_digits(std::uint64_t token, int digits) {
  return fmt::format("{:016x}", token).substr(0, static_cast<std::size_t>(digits));
}

}  // namespace

WallNames::WallNames(const Trace& trace) {
  std::vector<bool> has_begun(trace.processes().size() + 1, false);
  std::map<std::int64_t, int> votes;
  int most = 0;
  for (const Fact& fact : trace.facts()) {
    if (fact.kind != FactKind::wall_clock_set || has_begun.at(fact.process.value)) continue;
    has_begun[fact.process.value] = true;
    const int count = ++votes[fact.value];
    if (count <= most || fact.value < day_ns) continue;
    most = count;
    start_ = fact.value;
  }
}

std::string WallNames::operator()(std::int64_t reading_ns) const {
  const std::int64_t since = reading_ns - start_;
  if (start_ == 0) return exact_length(Duration(reading_ns));
  return fmt::format("start{}{}", since < 0 ? "-" : "+", exact_length(Duration(since < 0 ? -since : since)));
}

bool WallNames::is_stamp(std::uint64_t ms) const {
  const auto start = static_cast<std::uint64_t>(start_ / 1'000'000),
             span = static_cast<std::uint64_t>(30 * day_ns / 1'000'000);
  return start_ != 0 && ms + span > start && ms < start + span;
}

TokenNames::TokenNames(const Trace& trace) : wall_(trace) {
  std::vector<std::uint64_t> tokens;
  for (const Fact& fact : trace.facts())
    if (is_random(fact.token)) tokens.push_back(fact.token);
  std::sort(tokens.begin(), tokens.end());
  tokens.erase(std::unique(tokens.begin(), tokens.end()), tokens.end());
  for (std::size_t i = 1; i < tokens.size(); ++i)  // sorted, so the nearest relatives are neighbours
    while (digits_ < 16 && leading_digits(tokens[i - 1], digits_) == leading_digits(tokens[i], digits_)) ++digits_;
}

bool TokenNames::is_random(std::uint64_t token) const { return token >= small_token && !wall_.is_stamp(token); }

std::string TokenNames::operator()(std::uint64_t token) const {
  if (is_random(token)) return fmt::format("#{}", leading_digits(token, digits_));
  if (token < small_token) return fmt::format("{}", token);
  return wall_(static_cast<std::int64_t>(token) * 1'000'000);
}

}  // namespace lockstep::exports
