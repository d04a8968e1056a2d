// A failing run as a puzzle: its scenario without the faults that a student can make by hand, which become the moves.
#pragma once

#include "lab/report/picture/recording.hpp"
#include "viz/editor/edit.hpp"

namespace lockstep::viz {

/// The values of a file that names no other. Refused unless a violation needs such a fault.
Edit puzzle_from(const picture::Recording& failing, const std::string& title);

}  // namespace lockstep::viz
