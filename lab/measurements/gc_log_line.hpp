// Splits a line of a HotSpot GC log into its timestamps and its message.
#pragma once

#include <optional>
#include <string_view>

#include "sim/kernel/time.hpp"

namespace lockstep::measuring {

struct GcLogLine {
  std::optional<Duration> uptime;
  std::optional<Duration> date;  ///< since 1970, in UTC
  std::string_view message;
};

/// Reads unified decorations, `[2024-05-01T10:00:00.123+0000][1.234s][info][gc] `, and JDK 8 stamps,
/// `2024-05-01T10:00:00.123+0000: 1.234: `, also behind the timestamp of a container runtime.
GcLogLine split_gc_log_line(std::string_view line);

/// The duration that the text ends with, such as "4.344ms" or "0,0103886 secs": the JVM prints in its locale.
std::optional<Duration> trailing_duration(std::string_view text);

}  // namespace lockstep::measuring
