// What one cell of a table means: a number in some locale, a duration, a missing value, or a header.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "lab/measurements/measurements.hpp"
#include "sim/kernel/time.hpp"

namespace lockstep::measuring {

struct CellValue {
  Duration value;
  bool has_own_unit = false;
};

/// "1,500.5", ".27", "40s", "0:14:46". `unit` applies to a number without one. Digit groups must be well formed.
std::optional<CellValue> parse_cell(std::string_view cell, char decimal_mark, Duration unit);

/// Whether parse_cell reads it with either decimal mark.
bool is_numeric(std::string_view cell);

/// Empty, "NA", "null", "-" and the like.
bool is_missing(std::string_view cell);

/// In lower case: "duration" and "ms" for "Duration (ms)", "duration_ms" and "durationMs".
std::vector<std::string> words_of_header(std::string_view header);
std::optional<Duration> unit_of_header(std::string_view header);

/// "count", "frequency" or "number of jobs", but not "retry_count".
bool names_frequency(std::string_view header);

/// "MB/s".
bool names_rate(std::string_view header);
/// By a word or a unit.
bool may_name_duration(std::string_view header);
/// "queue_latency_ms", "timeout_seconds".
bool names_wait(std::string_view header);
/// "job_duration_ms", but not "queue_duration_ms", which may be that of a part or of something else.
bool names_whole_duration(std::string_view header, Measured wanted);

/// How much a header suggests a duration: 2 by a word such as "elapsed", 1 by a unit, 0 not at all, and -1 if it
/// names an identifier, a frequency or a point in time.
int duration_score(std::string_view header);

}  // namespace lockstep::measuring
