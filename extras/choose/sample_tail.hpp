// What a sample of jobs or pauses leaves open about the longer ones that it does not contain.
#pragma once

#include <string>

#include "extras/choose/option.hpp"

namespace lockstep::choose {

/// The chance that a further value exceeds `length`, if the tail goes on as the longest values suggest. It follows a
/// power law, since jobs and pauses seldom have a longer tail than that. `size`: of the sample, whose values `observed`
/// may each repeat. Needs: `observed` ascends, and `length` is beyond it.
double chance_beyond_sample(const std::vector<Duration>& observed, std::size_t size, Duration length);

/// Why the measurements are too few to say that this lock meets the target, and what to do. Empty: they suffice.
std::string sample_doubt(const JobSystem& system, const Option& option);

}  // namespace lockstep::choose
