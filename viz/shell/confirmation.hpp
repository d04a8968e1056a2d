// What lies over every screen: the question before something is lost, and the reason for a failed write.
#pragma once

#include "viz/shell/panel.hpp"

namespace lockstep::viz {

/// It takes all clicks until it is answered.
void draw_confirmation(Model& model, Ui& ui, const Area& window);
/// It stays until it is dismissed or a write succeeds.
void draw_failed_write(Model& model, Ui& ui, const Area& window);

}  // namespace lockstep::viz
