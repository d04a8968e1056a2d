#include "lab/scenario/format/number_bound.hpp"

#include <cmath>
#include <cstdlib>

#include "lab/input/units.hpp"
#include "lab/scenario/format/cost_metrics.hpp"

namespace lockstep {
namespace {

struct Operator {
  std::string_view text;
  NumberExpectation::Comparison comparison;
};
// The longer ones first, so that ">=" is not read as ">".
constexpr Operator operators[] = {
    {"==", NumberExpectation::Comparison::equal},      {"!=", NumberExpectation::Comparison::not_equal},
    {"<=", NumberExpectation::Comparison::less_equal}, {">=", NumberExpectation::Comparison::greater_equal},
    {"<", NumberExpectation::Comparison::less},        {">", NumberExpectation::Comparison::greater}};

/// A plain decimal number; not what strtod also takes, such as "inf" and "0x10".
std::optional<double> parse_number(const std::string& text) {
  if (text.empty() || text.size() > 30) return std::nullopt;
  bool digit = false;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (c >= '0' && c <= '9') {
      digit = true;
    } else if (c != '.' && !(c == '-' && i == 0)) {
      return std::nullopt;
    }
  }
  char* end = nullptr;
  const double value = std::strtod(text.c_str(), &end);
  if (!digit || *end != '\0' || !std::isfinite(value)) return std::nullopt;
  return value;
}

}  // namespace

ParsedBound parse_bound(const std::string& metric, MetricUnit unit, std::string text) {
  const Operator* comparison = nullptr;
  for (const Operator& candidate : operators)
    if (comparison == nullptr && text.substr(0, candidate.text.size()) == candidate.text) comparison = &candidate;
  if (comparison == nullptr) return {};
  text.erase(0, comparison->text.size());
  text.erase(0, text.find_first_not_of(' '));
  NumberExpectation bound;
  bound.metric = metric;
  bound.comparison = comparison->comparison;
  if (unit == MetricUnit::duration) {
    const ParsedDuration parsed = parse_duration(text);
    if (!parsed.value)
      return {std::nullopt, parsed.suggestion.empty() ? "" : std::string(comparison->text) + ' ' + parsed.suggestion};
    bound.value = static_cast<double>(parsed.value->count());
  } else {
    const bool is_percent = unit == MetricUnit::share && !text.empty() && text.back() == '%';
    const bool is_per_second = unit == MetricUnit::rate && text.ends_with("/s");
    const std::optional<double> value = parse_number(is_percent      ? text.substr(0, text.find_last_not_of(" %") + 1)
                                                     : is_per_second ? text.substr(0, text.size() - 2)
                                                                     : text);
    if (!value) return {};
    const double one = units_per_one(unit);
    bound.value = *value * (is_percent ? one / 100 : one);
  }
  bound.text = metric + ' ' + std::string(comparison->text) + ' ' + text;
  return {bound, ""};
}

std::string a_bound(MetricUnit unit) {
  return unit == MetricUnit::duration ? "a comparison with a duration, such as \"> 10s\""
         : unit == MetricUnit::rate   ? "a comparison with a number per second, such as \">= 50/s\""
         : unit == MetricUnit::share  ? "a comparison with a percentage, such as \"< 5%\""
                                      : "a comparison with a number, such as \">= 2\"";
}

bool holds(const NumberExpectation& bound, double found) {
  using Comparison = NumberExpectation::Comparison;
  switch (bound.comparison) {
    case Comparison::equal:
      return found == bound.value;
    case Comparison::not_equal:
      return found != bound.value;
    case Comparison::less:
      return found < bound.value;
    case Comparison::less_equal:
      return found <= bound.value;
    case Comparison::greater:
      return found > bound.value;
    case Comparison::greater_equal:
      return found >= bound.value;
  }
  return false;
}

}  // namespace lockstep
