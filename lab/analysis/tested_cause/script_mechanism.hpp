// Mechanisms are inferred for the designs of the built-in locks. A Lua lock may have any design.
#pragma once

#include "lab/analysis/cause/cause_index.hpp"

namespace lockstep::exports {

/// `inferred` if the faults bear it out, or else a mechanism that they do, or else unknown.
/// Needs: the run has only faults that the violation needs. `wrong_clocks` are the processes with a clock fault.
Mechanism script_mechanism(const CauseIndex& run, const Violation& violation, std::span<const ProcessId> wrong_clocks,
                           Mechanism inferred);

}  // namespace lockstep::exports
