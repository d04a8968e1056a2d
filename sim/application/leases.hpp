// Leases that no key's TTL shows: the idle time after which a stream's entry is claimed, and a deadline in a table.
// By default, faults and daemons outlast the longest that the plain run names. A wrong guess only makes them longer.
#pragma once

#include "sim/application/test.hpp"

namespace lockstep::application {

/// A longer time is more often a retention period, and would make runs that poll too long.
inline constexpr Duration lease_max = 15min;

// Zero: it names none.
Duration lease_in(const Command& command);
/// An interval, or the distance of a timestamp from `wall`.
Duration lease_in(const std::string& sql, Duration wall);

}  // namespace lockstep::application
