// What a page needs to stand in for the canvas: the controls, the focus and the text. See Status in
// web/site/program.d.ts.
#pragma once

#include "viz/shell/app.hpp"

namespace lockstep::viz {

/// Of the last frame.
Json accessible_content(App& app);

}  // namespace lockstep::viz
