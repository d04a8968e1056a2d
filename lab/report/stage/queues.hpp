// The steps about the waiters of a lock that has a queue: who leaves it, and whose watch fires.
#pragma once

#include "lab/report/stage/draft.hpp"

namespace lockstep::stage {

std::vector<Draft> queue_steps(const Scope& scope);

}  // namespace lockstep::stage
