// Durations, rates and distributions as people type them on a command line. Every form that units.hpp reads gives the
// same value here, except that negative durations are refused. format_duration, format_rate and to_json give the form
// that a scenario file needs.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "sim/kernel/distribution.hpp"

namespace lockstep {

template <typename T>
struct Typed {
  std::optional<T> value;
  std::string error;  ///< without a value: `expected ..., found "..."`, to follow the option's name
};

/// "ms", "sec", "Minutes", "m", "d": the length of the unit.
std::optional<Duration> parse_typed_unit(std::string_view name);

/// "5m", "30 sec", "1m30s", ".5s", "PT30S", "0:14:46". A number without a unit is refused, except 0.
Typed<Duration> parse_typed_duration(std::string_view text);

/// "10k/day", "20/minute", "3 per hour", "1/5min", "5000rps", "nightly", "every 5m": the mean time between two events.
Typed<Duration> parse_typed_rate(std::string_view text);

/// A duration (constant), a range such as "2-40s", "1s-5min" or "2s..40s" (uniform), or percentiles such as
/// "p50 5ms, p99 50ms" or "median=5ms p999=1s max=4s".
Typed<Distribution> parse_typed_distribution(std::string_view text);

}  // namespace lockstep
