// Saved counterexamples as regression tests: their faults are injected into the scenario as it is now.
#pragma once

#include <string>
#include <vector>

#include "lab/search/explore/explore.hpp"

namespace lockstep::explore {

struct Replay {
  std::string file;
  std::string skipped;  ///< why it was not run; empty: it was
  std::vector<Finding> findings;
};

/// "mine.mutual_exclusion.paused_past_expiry.json"
std::string file_name_of(const Finding& finding, const Scenario& scenario);

/// Replays the files in `folder` that were saved for a scenario of this name.
std::vector<Replay> replay_saved(const std::string& folder, const Scenario& scenario, const Options& options);

}  // namespace lockstep::explore
