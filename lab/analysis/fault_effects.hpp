// Whether a fault changed a run. No rule says so: the run is repeated without the fault, up to the first difference.
#pragma once

#include <optional>
#include <span>

#include "lab/analysis/caveat_evidence.hpp"
#include "lab/scenario/run.hpp"

namespace lockstep::analysis {

/// For each fault of the scenario. It tests as many as fit into `events_max`, but at least four. In a sweep, a fault
/// that has changed another run, as `known` says, is not tested again. Needs: `run` is a simulated run of the scenario.
std::vector<FaultEffect> fault_effects(const Scenario& scenario, const Run& run, std::uint64_t events_max,
                                       std::optional<std::span<const FaultEffect>> known = std::nullopt);

}  // namespace lockstep::analysis
