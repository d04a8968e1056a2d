// The one toolbar. Its buttons have the same places on every screen; only those that step through a run give way to a
// screen's own. What is used less, or does not fit, is in the menu "More".
#pragma once

#include "viz/shell/panel.hpp"

namespace lockstep::viz {

float toolbar_height(const Ui& ui);
void draw_toolbar(const Model& model, Ui& ui, float width);
void draw_more_menu(const Model& model, Ui& ui, float width);

}  // namespace lockstep::viz
