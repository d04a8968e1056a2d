// Reads a file of measured durations: a CSV or TSV table, a JVM GC log, or a Prometheus histogram. The format is
// detected from the content. docs/measurements.md lists what is accepted.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/kernel/distribution.hpp"
#include "sim/story/format/problem.hpp"

namespace lockstep {

enum class MeasurementFormat : std::uint8_t { table, gc_log, histogram };

/// What the user says about the file. Each is needed only where the file leaves it open.
struct MeasurementOptions {
  /// A column's header, in any case; for a histogram a selector such as `job_seconds{queue="mail"}`.
  std::string column;
  std::size_t column_number = 0;  ///< the first is 1; 0: not given
  std::optional<Duration> unit;   ///< of numbers that have none of their own
  char decimal_mark = 0;          ///< '.' or ','; 0: detected
  /// Without a column, read the first if it is numeric, instead of looking for the one that holds durations.
  bool prefers_first_column = false;
};

struct Measurements {
  MeasurementFormat format = MeasurementFormat::table;
  Distribution distribution;  ///< always empirical
  /// The mean time from one measured event to the next, as parse_rate gives it. Only GC logs with timestamps have it.
  std::optional<Duration> interval;
  std::uint64_t count = 0;
  Duration median{0}, p99{0}, maximum{0};
  /// What was understood, in full sentences on one line, beginning with the file's name. To be shown with the result.
  std::string summary;
};

struct MeasurementsResult {
  std::optional<Measurements> measurements;
  /// Empty if and only if there are measurements. message_of(problem) names the line and the cause. The pointer is
  /// the option that would solve the problem ("column", "unit" or "decimal"), or empty.
  std::vector<Problem> problems;
};

MeasurementsResult read_measurements_file(const std::string& path, const MeasurementOptions& options = {});

/// `name` is what the summary calls the file.
MeasurementsResult read_measurements_text(std::string_view text, std::string_view name,
                                          const MeasurementOptions& options = {});

}  // namespace lockstep
