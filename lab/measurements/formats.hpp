// One reader for each format of measurements. Each takes plain_text(), and gives at least one value or a problem.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "lab/measurements/measurements.hpp"

namespace lockstep::measuring {

struct Sample {
  std::vector<Duration> values;
  std::uint64_t count = 0;  ///< of measurements; the values of a histogram are quantiles
  std::optional<Duration> interval;
  std::string description;            ///< `CSV, column "duration" in ms, 12 values`
  std::vector<std::string> notes;     ///< sentences about what was skipped or assumed
  std::vector<std::string> warnings;  ///< sentences about what can change a conclusion
  std::string unrelated_metrics;  ///< instead of values or a problem: names, of which none is about the wanted pauses
  Duration unused_pause{0};
};

Sample read_table(std::string_view text, const MeasurementOptions& options, Problems& problems);

bool is_gc_log(std::string_view text);
Sample read_gc_log(std::string_view text, Problems& problems);

bool is_prometheus_text(std::string_view text);
/// Reads a summary too, and the JSON result of a query.
Sample read_histogram(std::string_view text, const MeasurementOptions& options, Problems& problems);

bool is_ping_output(std::string_view text);
Sample read_ping_output(std::string_view text, const MeasurementOptions& options, Problems& problems);

// Wording that the readers share.

/// Three significant digits: "12.3ms".
std::string rounded_duration(Duration duration);
std::string name_of_unit(Duration unit);
/// "1 pause", "2 pauses".
std::string counted(std::uint64_t count, std::string_view noun);
/// "2 title rows (lines 1, 2)"; of many lines, the first few.
std::string counted_lines(const std::vector<std::size_t>& lines, std::string_view noun);
/// Names from a file, escaped for a terminal: "job, duration".
std::string listed(const std::vector<std::string_view>& names);
Problem problem_in_line(std::size_t line, std::string_view expected, std::string found, std::string option = "");
Problem too_many_values();

}  // namespace lockstep::measuring
