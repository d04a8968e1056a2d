// Deprecated: sim/kernel/clock_line.hpp of 2f03d8b.
#pragma once

#include "sim/kernel/clock_segment.hpp"

namespace lockstep {

using ClockLine = ClockSegment;

}  // namespace lockstep
