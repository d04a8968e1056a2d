// The steps that tell what befalls a run: faults, expiries and elections.
#pragma once

#include <set>

#include "lab/report/stage/draft.hpp"

namespace lockstep::stage {

/// `told_facts`: those that other steps mention.
std::vector<Draft> event_steps(const Scope& scope, const std::set<std::size_t>& told_facts);

}  // namespace lockstep::stage
