// A run that ends while a lock cannot be acquired: it has no holder, or one that is long overdue. From then on, it has
// tested no safety.
#pragma once

#include <set>

#include "lab/scenario/run.hpp"

namespace lockstep::analysis {

struct FinalOutage {
  std::set<std::string> clients;  ///< that wanted the lock
  std::string text;               ///< a phrase
  Duration duration_needed{0};    ///< for `stuck_lock` to report it; zero: the run is long enough
};

/// Nothing if the lock is granted again within the bound of `stuck_lock`, which a longer run of at most `events_max`
/// further events finds out, unless looping clients or workers have been shut out for much of the run, at any time.
std::optional<FinalOutage> final_outage(const Scenario& scenario, const Run& run, std::uint64_t events_max);

}  // namespace lockstep::analysis
