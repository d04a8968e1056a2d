// The verdict, the narration and events as text on the clipboard.
#pragma once

#include "viz/shell/present_view.hpp"

namespace lockstep::viz {

/// Needs: the presenter outlives the list.
void add_copy_actions(ActionList& list, const PresentView& presenter);

}  // namespace lockstep::viz
