// Finds recorded choices that did not affect a run. Servers and links open their streams while the run goes on, so the
// reader cannot tell every misspelt name, nor an ordinal that is never reached.
#pragma once

#include <optional>
#include <string>

#include "lab/scenario/run.hpp"

namespace lockstep {

/// Leaves out the streams that warnings_of(scenario) reports. Repeats the run if the scenario has other choices.
std::optional<std::string> unused_choices_warning(const Scenario& scenario, const Run& done);

}  // namespace lockstep
