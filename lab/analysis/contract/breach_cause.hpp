// What it means for a run that its lock has broken an obligation.
#pragma once

#include <optional>

#include "lab/analysis/contract/obligation.hpp"
#include "lab/analysis/verdict.hpp"

namespace lockstep::analysis {

/// Whether `breach` led to the run's first failure.
bool has_led_to_failure(const Breach& breach, const Run& run);

/// Nothing for other locks than Lua scripts, whose further runs have no side effects.
std::optional<Breach> breach_of_script(const Scenario& scenario, const Run& run);

/// The run's verdict. If a script or a counterexample breaks an obligation without a violation, it says so.
Verdict verdict_with_breach(const Scenario& scenario, const Run& run);

}  // namespace lockstep::analysis
