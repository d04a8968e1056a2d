// A short search for a failure that needs no fault.
#pragma once

#include <string>

#include "lab/scenario/format/scenario.hpp"

namespace lockstep::explore {

/// The cause of two holders or corrupted data at some start times and delays; empty: none was found. It stops after a
/// fixed number of runs, so every machine gives the same answer. Errors: RunError.
std::string first_race(const Scenario& scenario);

}  // namespace lockstep::explore
