// The causes of lab/analysis/cause assume a lock that keeps its contract. These are for one that does not.
#pragma once

#include <optional>

#include "lab/analysis/cause/cause.hpp"
#include "lab/analysis/contract/obligation.hpp"
#include "lab/analysis/verdict.hpp"

namespace lockstep::analysis {

/// If `breach` led to the run's first failure, this is that failure's `cause` with the breach as its last evidence.
std::optional<Cause> cause_by_breach(Cause cause, const Breach& breach, const Run& run);

/// Nothing for other locks than Lua scripts, whose further runs have no side effects.
std::optional<Breach> breach_of_script(const Scenario& scenario, const Run& run);

/// That cause if the lock is a Lua script; otherwise `cause`.
Cause with_breach_of_script(const Cause& cause, const Scenario& scenario, const Run& run);

/// The run's verdict. If a script or a counterexample breaks an obligation without a violation, it says so.
Verdict verdict_with_breach(const Scenario& scenario, const Run& run);

}  // namespace lockstep::analysis
