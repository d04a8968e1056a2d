#include "sim/kernel/duration_text.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <span>
#include <string_view>

namespace lockstep {
namespace duration_styles {
namespace {

struct Unit {
  Duration length;
  std::string_view name;
};
constexpr Unit ns{1ns, "ns"}, us{1us, "us"}, ms{1ms, "ms"}, s{1s, "s"}, min{1min, "min"}, h{1h, "h"};

/// How the durations from some length on are written. The first range of a style that applies is taken.
struct Range {
  Duration from;
  Unit unit;
  Duration step = 1ns;        ///< what they are rounded to
  Duration multiple = 1ns;    ///< it applies only if the rounded length is a multiple of this
  Duration first_step = 1ns;  ///< what they are rounded to before that
};

enum class Rounding : std::uint8_t { nearest, down, up };

struct Style {
  std::span<const Range> ranges;
  std::uint64_t steps_max = UINT64_MAX;  ///< from so many steps on, a step is ten times as long
  bool keeps_whole_units = true;         ///< but never longer than the unit
  Rounding rounding = Rounding::nearest;
  std::string_view separator = " ";
  bool pads_decimals = false;  ///< to 3, 6 or 9
};

// A range that begins just below its unit takes what rounds up to it: "1 s", not "1000 ms".
constexpr auto scenario = std::to_array<Range>(
    {{1h, h, 1ns, 1h}, {2min, min, 1ns, 1min}, {1s, s}, {1ms, ms}, {1us, us}, {1ns, ns}, {0ns, s}});
constexpr auto exact = std::span(scenario).subspan(2);
constexpr auto verdict =
    std::to_array<Range>({{999'999'500ns, s, 1ms, 1ns, 1us}, {1ms, ms, 1us}, {1us, us}, {0ns, ns}});
constexpr auto instant = std::to_array<Range>({{1ms, s, 1us}, {0ns, s}});
constexpr auto setting = std::to_array<Range>(
    {{2h, h, 1ns, 1h}, {2min, min, 1ns, 30s}, verdict[0], verdict[1], verdict[2], {1ns, ns}, {0ns, s}});
constexpr auto brief = std::to_array<Range>({{999'500us, s}, {999'500ns, ms}, {1us, us}, {1ns, ns}, {0ns, s}});
constexpr auto estimate = std::to_array<Range>({{2h, h, 6min},
                                                {100s, min, 6s},
                                                {995ms, s, 100ms},
                                                {95us, ms, 100us},
                                                {9500ns, ms, 10us},
                                                {950ns, ms, 1us},
                                                {0ns, ms}});
constexpr auto feedback =
    std::to_array<Range>({{2h, h, 6min}, {2min, min, 6s}, {995ms, s, 100ms}, {1ns, ms, 100us}, {0ns, s}});
constexpr auto narration = std::to_array<Range>({{59'950ms, min, 100ms, 1min}, {995ms, s, 100ms}, {0ns, s, 10ms}});
constexpr auto elapsed = std::to_array<Range>({{1s, s, 10ms}, {0ns, ms, 1ms}});
constexpr auto remaining = std::to_array<Range>({{7199s + 1ns, h, 1h}, {119s + 1ns, min, 1min}, {0ns, s, 1s}});

/// By DurationStyle.
constexpr auto styles = std::to_array<Style>({{.ranges = scenario, .separator = ""},
                                              {.ranges = exact},
                                              {.ranges = verdict},
                                              {.ranges = instant, .pads_decimals = true},
                                              {.ranges = setting},
                                              {.ranges = brief, .steps_max = 1000},
                                              {.ranges = estimate, .steps_max = 100, .keeps_whole_units = false},
                                              {.ranges = feedback, .steps_max = 1000},
                                              {.ranges = narration},
                                              {.ranges = elapsed, .rounding = Rounding::down},
                                              {.ranges = remaining, .rounding = Rounding::up}});
static_assert(styles.size() == static_cast<std::size_t>(DurationStyle::remaining) + 1);

/// Unsigned, so that the most negative duration has one too.
std::uint64_t size_of(Duration length) {
  const auto bits = static_cast<std::uint64_t>(length.count());
  return length < 0ns ? 0 - bits : bits;
}

std::uint64_t rounded_to(std::uint64_t size, std::uint64_t step, Rounding rounding) {
  if (step == 1) return size;
  const std::uint64_t added = rounding == Rounding::nearest ? step / 2 : rounding == Rounding::up ? step - 1 : 0;
  return (size + added) / step * step;
}

std::uint64_t rounded(std::uint64_t size, const Range& range, const Style& style) {
  std::uint64_t step = size_of(range.step);
  while (size / step >= style.steps_max && !(style.keeps_whole_units && step == size_of(range.unit.length))) step *= 10;
  return rounded_to(rounded_to(size, size_of(range.first_step), style.rounding), step, style.rounding);
}

/// `size` in `unit`. Decimals are written as long as `wants_more(decimals so far, whether the rest is zero)`.
template <class Condition>
std::string decimal(bool is_negative, std::uint64_t size, Duration unit, Condition wants_more) {
  const std::uint64_t one = size_of(unit);
  std::string text = std::to_string(size / one);
  if (is_negative) text.insert(0, 1, '-');
  size %= one;
  for (int decimals = 0; wants_more(decimals, size == 0); ++decimals) {
    if (decimals == 0) text += '.';
    text += static_cast<char>('0' + size * 10 / one);
    size = size * 10 % one;
  }
  return text;
}

}  // namespace
}  // namespace duration_styles

std::string duration_text(Duration length, DurationStyle style_name) {
  namespace styles = duration_styles;
  const styles::Style& style = styles::styles.at(static_cast<std::size_t>(style_name));
  const std::uint64_t size = styles::size_of(length);
  std::uint64_t shown = 0;
  const styles::Range& range = *std::find_if(style.ranges.begin(), style.ranges.end(), [&](const styles::Range& one) {
    if (size < styles::size_of(one.from)) return false;
    shown = rounded(size, one, style);
    return one.multiple == 1ns || shown % styles::size_of(one.multiple) == 0;
  });
  std::string text =
      styles::decimal(length < 0ns && shown > 0, shown, range.unit.length, [&](int decimals, bool is_exact) {
        return !is_exact || (style.pads_decimals && (decimals == 0 || decimals % 3 != 0));
      });
  text.append(style.separator).append(range.unit.name);
  return text;
}

std::string decimal_seconds(Duration length, int decimals) {
  return duration_styles::decimal(length < 0ns, duration_styles::size_of(length), 1s,
                                  [decimals](int written, bool) { return written < decimals; });
}

Duration nearest_duration(double nanoseconds) {
  constexpr double longest = 9.2e18;
  return Duration(std::llround(std::clamp(nanoseconds, -longest, longest)));
}

}  // namespace lockstep
