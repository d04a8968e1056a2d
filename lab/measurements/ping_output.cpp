// The output of ping on Linux, BSD, macOS and Windows: one round trip for each line of a reply.
#include <fmt/format.h>

#include "lab/input/scanning.hpp"
#include "lab/measurements/cells.hpp"
#include "lab/measurements/formats.hpp"

namespace lockstep::measuring {
namespace {

using namespace scanning;

/// "=1.9" or "<1" of a reply's time in ms, which is the only number with a unit in its line. Empty: there is none.
std::string_view time_of_ping_reply(std::string_view line) {
  // Words are translated on Windows, and on Linux too. These are not.
  if (!contains(line, "icmp_seq=") && !contains(line, " TTL=") && !contains(line, " bytes from ") &&
      !stripped(line).starts_with("Reply from "))
    return {};
  for (take_until(line, "=<"); !line.empty(); take_until(line, "=<")) {
    const std::string_view from_sign = line;
    line.remove_prefix(1);
    const std::size_t length = take_while(line, "0123456789.,").size();
    take_while(line, " ");
    if (length > 0 && (line.starts_with("ms") || line.starts_with("\u043C\u0441")))
      return from_sign.substr(0, length + 1);
  }
  return {};
}

bool is_ping_statistics(std::string_view line) {
  if (line.starts_with("Ping statistics for ")) return true;
  return !take_while(line, digits).empty() && line.starts_with(" packets transmitted, ");
}

}  // namespace

bool is_ping_output(std::string_view text) {
  while (!text.empty())
    if (const std::string_view line = take_line(text); !time_of_ping_reply(line).empty() || is_ping_statistics(line))
      return true;
  return false;
}

Sample read_ping_output(std::string_view text, const MeasurementOptions& options, Problems& problems) {
  Sample sample;
  if (options.wanted != Measured::anything) {
    problems.add({"", options.wanted == Measured::pauses ? "pauses" : "job durations",
                  "the output of ping, which has network delays", ""});
    return sample;
  }
  std::vector<std::size_t> bounds;
  for (std::size_t number = 1; !text.empty(); ++number) {
    const std::string_view line = take_line(text);
    const std::string_view time = time_of_ping_reply(line);
    if (contains(line, "(DUP!)")) continue;
    if (time.empty()) {
      if (contains(line, "time=")) problems.add(problem_in_line(number, "a time such as time=1.9 ms", quote(line)));
      continue;
    }
    const std::optional<CellValue> round_trip = parse_cell(time.substr(1), contains(time, ",") ? ',' : '.', 1ms);
    if (!round_trip) {
      problems.add(problem_in_line(number, "a time such as time=1.9 ms", quote(time.substr(1))));
      continue;
    }
    if (time.front() == '<') bounds.push_back(number);
    sample.values.push_back(options.wants_one_way_delays ? round_trip->value / 2 : round_trip->value);
  }
  if (sample.values.empty() && problems.empty())
    problems.add({"", "replies with their times, such as time=1.9 ms", "the output of ping without any", ""});
  sample.count = sample.values.size();
  sample.description = fmt::format("ping, {}{}", counted(sample.count, "round trip"),
                                   options.wants_one_way_delays ? ", halved for one way" : "");
  if (!bounds.empty())
    sample.notes.push_back(
        fmt::format("Took the upper bound of {} with a time such as <1ms.", counted_lines(bounds, "line")));
  sample.notes.emplace_back("Pings without a reply are not counted; \"loss\" models them.");
  return sample;
}

}  // namespace lockstep::measuring
