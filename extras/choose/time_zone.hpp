// When a time zone changes its clocks, by the rule that the system's database has for future years.
#pragma once

#include <chrono>
#include <optional>
#include <string>

namespace lockstep::choose {

struct TimeZone {
  struct Change {
    unsigned month = 1, week = 1, weekday = 0;  ///< week 5 is the last
    std::chrono::seconds time{0};

    /// On the clock as it is before the change.
    std::chrono::local_seconds in(std::chrono::year year) const;
  };

  std::chrono::seconds saving{0};  ///< 0: it never changes them
  Change forward, back;
};

/// "Europe/Berlin", "UTC", "GMT+8". Nothing: it is unknown.
std::optional<TimeZone> find_time_zone(const std::string& name);
/// A browser has none.
bool has_time_zone_database();

}  // namespace lockstep::choose
