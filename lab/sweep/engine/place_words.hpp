// What a place of a scenario file is called in a table or below a chart: "lease" for /algorithm/ttl.
#pragma once

#include <string>
#include <vector>

#include "lab/sweep/engine/plan.hpp"

namespace lockstep {

/// "lease", "stop worker: how often", "network: one way delay". A fault is called by what it does in `scenario`.
std::string words_of_place(const std::string& pointer, const Json& scenario);

/// "with lease 5s", "without fencing tokens".
std::string words_of_setting(const std::string& pointer, const Json& value, const Json& scenario);

/// For an experiment's axis: "mean pause length", "crash rate", or else words_of_place().
std::string axis_title(const std::string& pointer, const Json& scenario);

/// The experiment's label for it, or else one of the above.
std::string title_of_setting(const SweepPlan& plan, const std::string& pointer);

/// What each varied parameter is called, all different.
std::vector<std::string> titles_of(const SweepPlan& plan);

/// "lease 5s, lock redlock": the values of one point.
std::string words_of_values(const SweepPlan& plan, const SweepPoint& point);

}  // namespace lockstep
