// What lies around and over the timeline: the headline, the line at the bottom, the help, and what
// is shown instead of a run.
#pragma once

#include "viz/shell/panel.hpp"

namespace lockstep::viz {

void draw_headline(const Model& model, Ui& ui, const Area& area);
void draw_bottom_line(const Model& model, Ui& ui, const Area& area);
/// Instead of the bottom line, while presenting.
void draw_notice_on_stage(const Model& model, Ui& ui, const Area& stage);
void draw_help(const Model& model, Ui& ui, const ActionList& actions, const Area& window);
/// Empty, loading or failed.
void draw_no_run(const Model& model, Ui& ui, const Area& area);

}  // namespace lockstep::viz
