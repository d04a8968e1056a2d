// How far the user's bounds on drift, on delays and on the lengths of faults are from a failure.
#pragma once

#include "lab/search/explore/explore.hpp"

namespace lockstep::explore {

/// Whether the user has set a bound that gets a margin.
bool has_bounds(const Scenario& scenario, const Options& options);

/// If the search has found no violation, adds a margin for each bound, or a finding if a safety check can be violated
/// within the bounds after all. So the result is no pass if `should_stop` ends this. That may be empty, and is called
/// on any of the threads. Before finish().
void look_beyond_bounds(Result& result, const Scenario& scenario, const Options& options,
                        const std::function<bool()>& should_stop);

/// "Nothing found with drift up to 0.4 %. The nearest failure found is at 0.5026 %: two holders. There, ..."
std::string text_of(const Margin& margin);

}  // namespace lockstep::explore
