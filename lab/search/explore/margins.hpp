// Failures beyond the user's bounds on drift and on the lengths of faults, where they are easy to find, each tightened
// to the least drift or length that it needs.
#pragma once

#include "lab/search/explore/explore.hpp"

namespace lockstep::explore {

/// If the search has found no violation, adds a margin for each bound beyond which a safety check fails, or a finding
/// if such a failure can be had within the bounds. Before finish(). The work is limited by counts, so the result is the
/// same on any machine, unless `should_stop`, which may be empty, ends it.
void look_beyond_bounds(Result& result, const Scenario& scenario, const Options& options,
                        const std::function<bool()>& should_stop);

}  // namespace lockstep::explore
