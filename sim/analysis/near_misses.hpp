// Why intact data may be luck.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/run.hpp"

namespace lockstep {

/// Sentences that follow "Warning: ".
std::vector<std::string> near_misses(const Run& run);

}  // namespace lockstep
