// The one toolbar: what everybody needs, and after "More" the rest.
#pragma once

#include "viz/shell/panel.hpp"

namespace lockstep::viz {

/// Returns the height that it needs, which `area` should have in the next frame.
float draw_toolbar(const Model& model, Ui& ui, const Area& area);

}  // namespace lockstep::viz
