// The other causes infer what a lock meant to do, from designs that they know. A user's lock may have any design.
#pragma once

#include "sim/analysis/cause/cause_index.hpp"

namespace lockstep::exports {

/// `faults`, which were tested, and then only events of the holders and their keys. The mechanism is `inferred` if
/// those faults bear it out, or else one that they do, or else unknown.
/// Nothing: the violation or the mechanism is of a kind that assumes no design.
std::optional<Cause> observed_cause(const CauseIndex& run, const Violation& violation, std::vector<Evidence> faults,
                                    Mechanism inferred);

}  // namespace lockstep::exports
