// Leases that no key's TTL shows: the idle time after which a stream's entry is claimed, and a deadline in a table.
// By default, faults and daemons outlast the longest that the plain run names. A wrong guess only makes them longer.
#pragma once

#include "sim/application/record.hpp"

namespace lockstep::application {

/// A longer time is more often a retention period, and would make runs that poll too long.
inline constexpr Duration lease_max = 15min;

// Zero: it names none.
Duration lease_in(const Command& command);
/// An interval, or the distance of a timestamp from `wall`.
Duration lease_in(const std::string& sql, Duration wall);
/// A process that reads a timestamp may compare it with any length itself. That counts as `lease_max`, unless processes
/// poll the database.
Duration lease_of(const Test& test, const RunRecord& plain);

}  // namespace lockstep::application
