// Finds the steps that decide a failure. One run cannot tell a harmful race from a harmless one, so further runs do.
//
// If the processes run one after another from some step on, the test passes; from the next step on, it still fails.
// That step is one side of the race, and the earliest step that it has to wait for is the other. Likewise a crash is
// moved past the writes on either side of it until the test passes. Each is a binary search.
#pragma once

#include "extras/application/subject.hpp"

namespace lockstep::application {

struct Cause {
  struct Side {
    std::size_t index = none;  ///< in the failed run. None: only a run that passes has this step
    Step step{};
  };

  std::string heading, evidence;  ///< the latter says which run has passed, or why no race is named
  std::vector<Side> sides;        ///< empty: nothing was found
};

/// Needs: the run has failed. The further runs may exceed the test's bounds, and count for no verdict.
Cause cause_of(const Subject& subject, const RunRecord& failed, const RunSettings& settings);

}  // namespace lockstep::application
