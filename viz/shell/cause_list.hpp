// The numbered steps of the explained violation, as a list beside the timeline that has the same numbers.
#pragma once

#include "viz/shell/panel.hpp"

namespace lockstep::viz {

/// Takes the bottom of `column` if there are steps, and returns the rest. `is_caption`: a few wide lines.
Area draw_cause_list(const Model& model, Ui& ui, Area column, bool is_caption);

}  // namespace lockstep::viz
