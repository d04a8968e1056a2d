// Duplicates against recovery time, as SVG: curves over the TTL for the lock in use, and a point for each other lock.
#pragma once

#include "extras/choose/advice.hpp"

namespace lockstep::choose {

std::string tradeoff_plot(const JobSystem& system, const Advice& advice);

}  // namespace lockstep::choose
