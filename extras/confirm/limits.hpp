// What real processes cannot be made to do, and what cannot be seen of them.
#pragma once

#include <string>
#include <vector>

#include "lab/analysis/failure.hpp"

namespace lockstep::confirm {

inline constexpr std::size_t workers_max = 32;
inline constexpr std::size_t servers_max = 9;
inline constexpr Duration real_time_max = std::chrono::minutes(10);

/// A sentence with its place for each part of the scenario that cannot be enacted.
std::vector<std::string> obstacles_in(const Scenario& scenario);

/// Whether its wall clock is ever off.
bool has_shifted_clock(const Scenario& scenario, const std::string& process, const ClockSpec& clock);

/// The checks that need the inside of these servers.
CheckSet unobservable_checks(const Scenario& scenario);

}  // namespace lockstep::confirm
