// What the viewer offers below a playing stage when it is opened without a file: the site's three choices.
#pragma once

#include "viz/shell/panel.hpp"

namespace lockstep::viz {

void add_start_actions(ActionList& list);
void draw_start_bar(Ui& ui, const Area& area);

}  // namespace lockstep::viz
