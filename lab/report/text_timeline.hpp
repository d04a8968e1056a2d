// A run as a few lines of text: who held the lock, the faults, and the violations, around the worst of them.
#pragma once

#include <string>
#include <vector>

#include "lab/scenario/run.hpp"

namespace lockstep {

/// Lines of at most 78 columns. None if nobody asked for a lock, or the run is too busy for so few columns.
std::vector<std::string> text_timeline(const Run& run);

}  // namespace lockstep
