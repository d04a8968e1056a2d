// The numbered steps of the explained violation, as a list beside the timeline that has the same numbers.
#pragma once

#include "viz/shell/panel.hpp"

namespace lockstep::viz {

/// Takes a part of `column` if there are steps, and returns the rest.
Area draw_cause_list(const Model& model, Ui& ui, Area column);

}  // namespace lockstep::viz
