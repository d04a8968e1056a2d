#include "sim/check/violation_text.hpp"

#include <algorithm>

#include "sim/check/words.hpp"

namespace lockstep {
namespace {

/// As words_of() rounds it, so that a picture agrees with the text.
Duration as_written(Duration time, Duration unit) {
  return (std::min(time, Duration::max() - unit) + unit / 2) / unit * unit;
}

void append_time(Violation& violation, Duration value, const std::string& words) {
  for (StatedTime& time : violation.times)
    if (time.size == 0) {
      time = {value, static_cast<std::uint32_t>(violation.text.size()), static_cast<std::uint32_t>(words.size())};
      break;
    }
  violation.text += words;
}

}  // namespace

void append_value(Violation& violation, TrueTime at) {
  const Duration time = at.since_zero();
  append_time(violation, time < 1ms ? time : as_written(time, 1us), words_of(at));
}

void append_value(Violation& violation, Duration length) {
  if (length < 1s)
    violation.text += words_of(length);
  else
    append_time(violation, as_written(as_written(length, 1us), 1ms), words_of(length));
}

}  // namespace lockstep
