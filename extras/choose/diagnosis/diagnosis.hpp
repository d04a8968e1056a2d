// "It happened to me. Why?": the causes that can give a system its symptom, the likeliest first.
#pragma once

#include "extras/choose/advice.hpp"

namespace lockstep::choose {

/// With a symptom, makes its causes the answer. Otherwise adds what would still break a lock that is kept.
void add_causes(const JobSystem& system, const TrialOptions& options, Advice& advice);

}  // namespace lockstep::choose
