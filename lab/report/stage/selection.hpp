// Chooses the steps that tell a run's story.
#pragma once

#include "lab/report/stage/draft.hpp"

namespace lockstep::stage {

/// Keeps the failure, its cause and what else matters most, and notes in each step what is left out before it.
/// Needs: `all` is in the order of time.
/// `rest` is set to what is skipped after the last step.
std::vector<Draft> story_of(const Scope& scope, const std::vector<Draft>& all, std::string& rest);

/// The step of the verdict's violation; without one, of what came nearest to one. Needs: there are steps.
std::size_t decisive_step(const picture::Recording& recording, const std::vector<const Step*>& steps);

}  // namespace lockstep::stage
