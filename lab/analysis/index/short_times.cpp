#include "lab/analysis/index/short_times.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "lab/analysis/index/wording.hpp"
#include "sim/check/words.hpp"

namespace lockstep {
namespace {

std::int64_t steps_in(Duration time, Duration step) { return time / step + (time % step * 2 >= step ? 1 : 0); }

}  // namespace

ShortTimes::ShortTimes(const std::vector<Duration>& times) {
  const auto is_too_coarse = [&](Duration one) {
    constexpr int steps_min = 5;  // 0.25 s is not 0.3 s
    if (one > Duration(0) && steps_in(one, step_) < steps_min) return true;
    return std::any_of(times.begin(), times.end(), [&](Duration other) {
      return steps_in(one, step_) == steps_in(other, step_) && words_of(TrueTime(one)) != words_of(TrueTime(other));
    });
  };
  while (step_ > Duration(1) && std::any_of(times.begin(), times.end(), is_too_coarse)) step_ /= 10;
}

std::string ShortTimes::operator()(Duration time) const {
  if (time < Duration(0)) return words_of(time);
  const std::int64_t steps = steps_in(time, step_), per_second = std::chrono::seconds(1) / step_;
  std::string text = fmt::format("{}.{:09}", steps / per_second, steps % per_second * step_.count());
  while (text.back() == '0') text.pop_back();
  if (text.back() == '.') text.pop_back();
  return text + " s";
}

std::string short_text_of(const Violation& violation) {
  std::vector<Duration> values;
  for (const StatedTime& time : violation.times)
    if (time.size > 0 && time.begin + time.size <= violation.text.size()) values.push_back(time.value);
  if (values.empty()) return exports::with_short_times(violation.text);  // a program's own check gives only text
  const ShortTimes words(values);
  std::string text = violation.text;
  for (std::size_t i = values.size(); i-- > 0;)
    text.replace(violation.times[i].begin, violation.times[i].size, words(values[i]));
  return text;
}

}  // namespace lockstep
