// The controls for what an exercise asks to change, at the top of the Lab.
#pragma once

#include <set>
#include <string>

#include "viz/panels/parameter_controls.hpp"

namespace lockstep::viz {

/// Draws them, then the TTL's slider. Returns the pointers of the parameters that it drew.
std::set<std::string> draw_exercise_controls(const Model& model, const LabDesk& lab, ParameterControls& controls,
                                             Ui& ui);

}  // namespace lockstep::viz
