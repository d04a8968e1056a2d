// The part of the editor that finds, explains and shrinks a failure.
#pragma once

#include "viz/panels/parameter_controls.hpp"

namespace lockstep::viz {

void draw_diagnosis_buttons(const LabDesk& lab, bool has_violation, Ui& ui);
/// With the sliders that have a threshold.
void draw_diagnosis(const LabDesk& lab, ParameterControls& controls, Ui& ui);

}  // namespace lockstep::viz
