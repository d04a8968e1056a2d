// Stepping by hand. The app draws this panel in place of the presenter's screen.
#pragma once

#include "viz/panels/lab_desk.hpp"
#include "viz/shell/panel.hpp"

namespace lockstep::viz {

std::unique_ptr<Panel> make_schedule_panel(std::shared_ptr<LabDesk> lab);

}  // namespace lockstep::viz
