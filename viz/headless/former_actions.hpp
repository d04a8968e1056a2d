// Actions that the viewer no longer offers, for the scripts that use them: bookmarks, and the share of failing seeds.
#pragma once

#include "viz/shell/actions.hpp"

namespace lockstep::viz {

const ActionList& former_actions();

}  // namespace lockstep::viz
