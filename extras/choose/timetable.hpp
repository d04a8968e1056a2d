// Which ticks of a schedule run without any fault, and when. Trials begin at those, and decide what is duplicated.
#pragma once

#include "extras/choose/option.hpp"

namespace lockstep::choose {

/// The first run of a tick.
struct FirstRun {
  std::size_t tick = 0;
  Duration to_next_tick{0};  ///< 0: that is waiting already
};

inline constexpr std::size_t timetable_ticks = 5040;

/// Needs: a schedule on which all hosts fire by their clocks.
std::vector<FirstRun> first_runs(const JobSystem& system, const Option& option);
/// By how much the wait grows with each tick, where runs queue for the lock faster than they end; otherwise 0.
Duration backlog_per_tick(const JobSystem& system, const Option& option);
/// Ticks on which no host runs the job, since the lock is held.
double skipped_a_month(const JobSystem& system, const Option& option);

}  // namespace lockstep::choose
