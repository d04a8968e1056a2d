// Which of the options that were tried to advise: the cheapest kind of change that meets the target.
#pragma once

#include <vector>

#include "extras/choose/trials.hpp"

namespace lockstep::choose {

/// Points into the findings; nullptr: no change of that kind helps.
struct Changes {
  const Findings* present = nullptr;
  const Findings* setting = nullptr;       ///< other settings, the same code
  const Findings* renewal = nullptr;       ///< of a lock that is not renewed today
  const Findings* renewal_only = nullptr;  ///< the same with today's TTL
  const Findings* own = nullptr;           ///< the one to take of those above
  const Findings* watching = nullptr;      ///< `own`, and the holder stops when it loses the lock
  const Findings* baseline = nullptr;      ///< the best that the lock in use achieves within comparison_limit()
  const Findings* other_lock = nullptr;    ///< clearly better than that, and no slower to recover
  const Findings* advised = nullptr;       ///< never nullptr
};

/// Needs: at least one finding.
Changes changes_among(const JobSystem& system, const std::vector<Findings>& findings);

/// The intervals are apart, and the difference is worth a change.
bool is_clearly_less(const Monthly& a, const Monthly& b);
/// It recovers at all, and within the system's limit.
bool recovers_in_time(const JobSystem& system, const Findings& found);
/// Its minimum hold time makes the hosts skip ticks.
bool loses_runs(const JobSystem& system, const Findings& found);
/// It recovers in time, loses no runs, survives the system's outage, and has no race.
bool is_acceptable(const JobSystem& system, const Findings& found);
/// The longest job of a sample; otherwise the length that only as many jobs exceed as may run twice.
Duration longest_job(const JobSystem& system);
/// Whether the longest pause of a log, on top of the job or the renewal period, reaches the TTL.
bool expires_in_measured_pause(const JobSystem& system, const Option& option);
/// That, or too little room for the job.
/// A TTL that is not renewed should exceed that by a fifth. A sample says nothing beyond its end, so then twice.
bool lacks_headroom(const JobSystem& system, const Option& option);
bool meets_target(const JobSystem& system, const Findings& found);
/// The longest recovery time that counts as equal to this one.
Duration equal_recovery(Duration recovery);
/// The recovery time at which other locks are compared with `own`: its own, or the whole limit if it misses the target.
Duration comparison_limit(const JobSystem& system, const Findings& own);
Cause main_cause(const Findings& found);

}  // namespace lockstep::choose
