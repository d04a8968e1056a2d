// What the viewer offers around a playing stage when it is opened without a file: a title, and the site's choices.
#pragma once

#include "viz/shell/panel.hpp"

namespace lockstep::viz {

void add_start_actions(ActionList& list);
/// Returns what is left of `area` for the stage.
Area draw_start_screen(const Model& model, Ui& ui, const Area& area);

}  // namespace lockstep::viz
