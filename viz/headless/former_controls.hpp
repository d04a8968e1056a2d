// What became of the controls that scripts of earlier releases name.
#pragma once

#include <optional>
#include <string>

#include "viz/shell/actions.hpp"

namespace lockstep::viz {

/// The name that the control has today.
std::string present_name_of(const std::string& control);

/// What a click did on a control that is gone, or is now inside a dialog.
std::optional<Intent> intent_of_former(const std::string& control);

}  // namespace lockstep::viz
