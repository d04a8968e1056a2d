// Which checks a scenario can violate at all, so that reports do not vouch for the others.
#pragma once

#include "lab/scenario/format/scenario.hpp"

namespace lockstep {

/// Judged by the clients' programs and locks. Checks of the servers themselves are reported only when they fail.
bool is_applicable(Check check, const Scenario& scenario);

}  // namespace lockstep
