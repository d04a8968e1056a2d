// Points in time in a table, whose difference is a duration.
#pragma once

#include <optional>
#include <string_view>

#include "sim/kernel/time.hpp"

namespace lockstep::measuring {

/// Since 1970: of "2024-03-01 02:00:00.120" with an optional "T" and zone, or of a Unix time in s, ms, us or ns.
/// A date may also end in its year, as "01/03/2024"; with points it begins with the day.
std::optional<Duration> parse_moment(std::string_view cell, bool is_day_first);
inline bool is_moment(std::string_view cell) { return parse_moment(cell, true) || parse_moment(cell, false); }

/// "START_TIME", "startedAt".
bool names_start(std::string_view header);
bool names_end(std::string_view header);

}  // namespace lockstep::measuring
