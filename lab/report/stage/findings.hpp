// The steps that judge a run: its outage and its answer.
#pragma once

#include "lab/report/stage/draft.hpp"

namespace lockstep::stage {

/// The longest that is too short for a violation, if a fault has caused one.
std::optional<Draft> outage_step(const picture::Recording& recording);

/// The verdict, with its cause or with what limits a pass. It comes no earlier than `at`.
Step answer_step(const picture::Recording& recording, TrueTime at, bool is_for_author);

}  // namespace lockstep::stage
