#include "lab/measurements/gc_log_line.hpp"

#include <algorithm>
#include <chrono>
#include <string>

#include "lab/input/scanning.hpp"
#include "lab/input/typed_values.hpp"
#include "lab/input/units.hpp"

namespace lockstep::measuring {
namespace {

using namespace scanning;

constexpr std::string_view jvm_number = "0123456789.,";

std::optional<Duration> parse_jvm_number(std::string_view text, Duration unit) {
  std::string number(text);
  std::replace(number.begin(), number.end(), ',', '.');
  return parse_measured(number, unit);
}

/// "2024-05-01T10:00:00.123+0200".
std::optional<Duration> parse_date(std::string_view text) {
  if (text.size() < 19 || text[4] != '-' || text[10] != 'T') return std::nullopt;
  const auto field = [&text](std::size_t at, std::size_t size) {
    return static_cast<int>(parse_measured(text.substr(at, size), 1ns).value_or(0ns).count() % 10'000);
  };
  const auto date = std::chrono::year(field(0, 4)) / field(5, 2) / field(8, 2);
  if (!date.ok() || field(0, 4) < 1970 || field(0, 4) > 2200) return std::nullopt;
  Duration time = std::chrono::sys_days(date).time_since_epoch() + field(11, 2) * 3600s + field(14, 2) * 60s;
  text.remove_prefix(17);
  time += parse_jvm_number(take_while(text, jvm_number), 1s).value_or(0s);
  if (text.size() >= 5) time -= (text[0] == '-' ? -1 : 1) * (field(1, 2) * 3600s + field(text.size() - 2, 2) * 60s);
  return time;
}

void read_decoration(std::string_view text, GcLogLine& line) {
  if (text.empty() || text[0] < '0' || text[0] > '9') return;
  if (text.size() == 15 && text.ends_with("ms") && text[0] < '8' && consists_of(text.substr(0, 13), digits)) {
    line.date = *parse_measured(text.substr(0, 13), 1ns) * 1'000'000;  // timemillis
  } else if (!text.ends_with('s')) {
    if (const auto date = parse_date(text)) line.date = date;
  } else if (!line.uptime) {
    line.uptime = trailing_duration(text);
  }
}

}  // namespace

std::optional<Duration> trailing_duration(std::string_view text) {
  const std::size_t end = text.find_last_of(digits) + 1;
  const auto unit = parse_typed_unit(text.substr(end));
  if (!unit) return std::nullopt;
  text = text.substr(0, end);
  return parse_jvm_number(text.substr(text.find_last_not_of(jvm_number) + 1), *unit);
}

GcLogLine split_gc_log_line(std::string_view line) {
  GcLogLine result;
  for (line = stripped(line);; take_while(line, blanks)) {
    result.message = line;
    if (skip(line, "[")) {
      const std::size_t end = line.find(']');
      const std::string_view decoration = stripped(line.substr(0, end));
      if (end == line.npos || contains(decoration, " ")) return result;  // a JDK 8 event
      read_decoration(decoration, result);
      line.remove_prefix(end + 1);
    } else if (!skip(line, "stdout F")) {
      const std::string_view word = take_until(line, " \t[");
      const std::string_view stamp = stripped(word, ":");
      if (consists_of(stamp, "0123456789-:.+TZ") && parse_date(stamp)) {
        result.date = parse_date(stamp);
      } else if (!word.ends_with(':') || !consists_of(word, "0123456789.,:#")) {
        return result;
      } else if (!result.uptime && stamp.find_first_of(".,") != stamp.npos) {
        result.uptime = parse_jvm_number(stamp, 1s);
      }
    }
  }
}

}  // namespace lockstep::measuring
