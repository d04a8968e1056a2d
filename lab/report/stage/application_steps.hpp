// The steps that only a failed application test has: its commands, statements and calls, and its failure.
#pragma once

#include <set>

#include "lab/report/stage/draft.hpp"

namespace lockstep::stage {

std::vector<Draft> application_steps(const Scope& scope);

}  // namespace lockstep::stage
