// The steps that judge a run: its violations, its outages and its answer.
#pragma once

#include "lab/report/stage/draft.hpp"

namespace lockstep::stage {

std::vector<Draft> finding_steps(const Scope& scope);

/// The verdict, with its cause or with what limits a pass. It comes no earlier than `at`.
Step answer_step(const picture::Recording& recording, TrueTime at);

}  // namespace lockstep::stage
