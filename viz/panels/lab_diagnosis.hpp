// The part of the editor that runs many seeds, and finds, explains and shrinks a failure.
#pragma once

#include "viz/panels/parameter_controls.hpp"

namespace lockstep::viz {

void draw_diagnosis_buttons(const LabDesk& lab, bool has_violation, Ui& ui);
void draw_odds(const LabDesk& lab, Ui& ui);
/// With the sliders that have a threshold.
void draw_diagnosis(const LabDesk& lab, ParameterControls& controls, Ui& ui);

}  // namespace lockstep::viz
