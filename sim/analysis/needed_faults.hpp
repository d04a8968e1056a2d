// Which faults a failure needs is not always in its trace. These functions find out by running without each.
#pragma once

#include "sim/analysis/failure.hpp"

namespace lockstep {

/// Beyond either limit a cause comes from the trace alone.
inline constexpr std::size_t tested_faults_max = 8;  ///< of those that fired
inline constexpr std::uint64_t tested_events_max = 1'000'000;

/// `cause_of`, with every fault that the violation needs and without those that it does not. Costs a run per fault.
/// If only a consequence needs a fault, its cause follows: "...; as for lease_overlap: alice's clock jumped back ...".
/// Needs: `run` is a run of `scenario`, with any seed and up to any time.
Cause tested_cause_of(const Scenario& scenario, const Run& run, const Violation& violation);

/// The failure with that cause. Its mechanism changes if it rested on a needless fault, so use it for reports only.
/// Needs: `failure` is one of `failures_in(run)`.
Failure with_needed_faults(const Scenario& scenario, const Run& run, Failure failure);

}  // namespace lockstep
