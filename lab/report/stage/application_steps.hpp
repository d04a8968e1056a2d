// The steps that only a failed application test has: its commands, statements and calls, and its failure.
#pragma once

#include <set>

#include "lab/report/stage/draft.hpp"

namespace lockstep::stage {

/// Adds to `told_facts` the facts that the steps mention.
std::vector<Draft> application_steps(const Scope& scope, std::set<std::size_t>& told_facts);

}  // namespace lockstep::stage
