// Reads a file of measured durations: a CSV or TSV table, a GC log of the JVM, Go or Node.js, Prometheus metrics, or
// the output of ping. The format is detected from the content. docs/guides/measurements.md lists what is accepted.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "lab/input/problem.hpp"
#include "sim/kernel/distribution.hpp"

namespace lockstep {

enum class MeasurementFormat : std::uint8_t { table, gc_log, histogram, ping };  ///< histogram: or a summary

/// What the durations are wanted for. For jobs and pauses, a metric is picked by its name, and a histogram gives the
/// longest durations that it allows, so that advice errs on the safe side.
enum class Measured : std::uint8_t { anything, job_durations, pauses };

/// What the user says about the file. Each is needed only where the file leaves it open.
struct MeasurementOptions {
  /// A column's header, in any case; for a histogram a selector such as `job_seconds{queue="mail"}`.
  std::string column;
  std::size_t column_number = 0;  ///< the first is 1; 0: not given
  std::optional<Duration> unit;   ///< of numbers that have none of their own
  char decimal_mark = 0;          ///< '.' or ','; 0: detected
  /// Without a column, read the first if it is numeric, instead of looking for the one that holds durations.
  bool prefers_first_column = false;
  Measured wanted = Measured::anything;
  bool wants_one_way_delays = false;  ///< so round trips are halved
};

struct Measurements {
  MeasurementFormat format = MeasurementFormat::table;
  Distribution distribution;  ///< always empirical
  /// The mean time from one measured event to the next, as parse_rate gives it. Only pauses can have it.
  std::optional<Duration> interval;
  std::uint64_t count = 0;  ///< 0: a metric that does not say
  Duration median{0}, p99{0}, maximum{0};
  /// What was understood, in full sentences on one line, beginning with the file's name. To be shown with the result.
  std::string summary;
  /// Sentences on what limits any conclusion from the file, or empty. With Measured::anything they are in the summary.
  std::string warning;
  Duration unused_pause{0};  ///< of another metric in the file, if it is far longer than `maximum`
};

struct MeasurementsResult {
  std::optional<Measurements> measurements;
  /// Empty if and only if there are measurements. message_of(problem) names the line and the cause. The pointer is
  /// the option that would solve the problem ("column", "unit" or "decimal"), or empty.
  std::vector<Problem> problems;
  /// Pauses were wanted, and the only problem is that the file's one histogram measures something else.
  bool is_unrelated = false;
};

MeasurementsResult read_measurements_file(const std::string& path, const MeasurementOptions& options = {});

/// `name` is what the summary calls the file.
MeasurementsResult read_measurements_text(std::string_view text, std::string_view name,
                                          const MeasurementOptions& options = {});

}  // namespace lockstep
