// The one formatter of durations. Integer arithmetic and no locale, so a text has the same bytes on every machine.
#pragma once

#include <cstdint>
#include <string>

#include "sim/kernel/time.hpp"

namespace lockstep {

enum class DurationStyle : std::uint8_t {
  scenario,   ///< exact, as a scenario file has it: "1.5s", "250us", "2min"
  exact,      ///< "1.5 ms", "9.900000001 s"
  verdict,    ///< up to three decimals: "4.912 s", "12.5 us"
  instant,    ///< a time of a run, to the microsecond from 1 ms on: "10.100 s", "10.100250 s"
  setting,    ///< as `verdict`, but round minutes and hours as such: "90 s", "2.5 min"
  brief,      ///< three digits: "4.87 s", "1.2 ms", "1234 s"
  estimate,   ///< two digits: "31 s", "7.5 min"
  feedback,   ///< one decimal below 100: "10.5 s", "200 ms", "3 min"
  narration,  ///< "2.5 s", "0.04 s", "1 min"
  elapsed,    ///< rounded down: "999 ms", "1.25 s"
  remaining   ///< rounded up: "90 s", "3 min"
};

std::string duration_text(Duration length, DurationStyle style);

/// Seconds without their unit and with 0 to 9 decimals, for columns and axes: "12.500". The rest is cut off.
std::string decimal_seconds(Duration length, int decimals);

/// For a mean or an estimate. One that is too long for a Duration becomes the longest.
Duration nearest_duration(double nanoseconds);

}  // namespace lockstep
