// The panes of a run, and the actions that arrange them.
#include <fmt/format.h>

#include <algorithm>

#include "viz/shell/app.hpp"
#include "viz/shell/column.hpp"
#include "viz/shell/controls.hpp"

namespace lockstep::viz {

void App::add_workspace_actions() {
  actions_.add({.name = "pane.toggle",
                .title = "Show or hide the stage, the timeline or the code",
                .run =
                    [](Model& m, const std::string& name) {
                      for (const PaneName& one : pane_names)
                        if (name == one.name) return m.toggle(one.pane);
                      m.notice = "expected stage, timeline or code";
                    },
                .argument_hint = "PANE",
                .offers =
                    [](const Model&) {
                      std::vector<Offer> offers;
                      offers.reserve(pane_names.size());
                      for (const PaneName& one : pane_names)
                        offers.push_back({"pane.toggle", one.name, one.title, one.hint});
                      return offers;
                    }});
  actions_.add_unlisted(
      {.name = "menu.open", .title = "Open the menu More", .run = [](Model& m, const auto&) { m.menu = "more"; }});
  actions_.add_unlisted({.name = "choose.close", .title = "Close the TTL form", .run = [](Model& m, const auto&) {
                           m.shows_choose = false;
                         }});
  actions_.add({.name = "touch.toggle", .title = "Large controls, for touch", .run = [](Model& m, const auto&) {
                  m.is_touch = !m.is_touch;
                }});
  for (const bool presses : {false, true})
    actions_.add_unlisted({.name = presses ? "focus.press" : "focus.set",
                           .title = presses ? "Press the control that has the focus" : "Move the focus",
                           .gesture = presses ? "Enter, Space" : "Tab, Shift+Tab",
                           .run = [this, presses](Model&, const std::string& name) { marks_.focus.set(name, presses); },
                           .argument_hint = "CONTROL"});
}

void App::draw_stage_pane(Ui& ui, const Area& area) {
  model.is_scheduling() ? by_hand().draw_stage(model, ui, area) : present_.draw(model, ui, area, frame_seconds_);
}

/// The stage and the code share a row above the timeline.
void App::draw_panes(Ui& ui, const Area& area) {
  const bool has_stage = model.shows(Pane::stage), has_code = model.shows(Pane::code),
             has_timeline = model.shows(Pane::timeline);
  const float gap = ui.em(0.35F);
  Area upper = area, lower = area;
  if (has_timeline && (has_stage || has_code)) {
    upper.bottom = area.top + area.height() * upper_part_;
    lower.top = upper.bottom + gap;
    splitter(ui, "splitter/timeline", {area.left, upper.bottom, area.right, lower.top}, false, upper_part_,
             area.height());
  }
  Area stage = upper, code = upper;
  if (has_stage && has_code) {
    code.left = upper.right - upper.width() * code_part_;
    stage.right = code.left - gap;
    splitter(ui, "splitter/code", {stage.right, upper.top, code.left, upper.bottom}, true, code_part_, upper.width());
  }
  if (has_stage) draw_stage_pane(ui, stage);
  if (has_code) by_hand().draw_code(ui, code.grown(-gap));
  if (!has_timeline) return;
  timeline_.draw(timeline_model(), ui, lower);
  model.signs = timeline_.picture().signs;
}

void App::draw_small_by_hand(Ui& ui, const Area& area) {
  const Column page("by-hand", area.grown(-ui.em(0.5F)));
  by_hand().draw_page(model, ui, [&] {
    ToggleRow panes(ui);
    for (const PaneName& one : pane_names)
      if (panes.add(fmt::format("by-hand/pane/{}", one.name), one.title, model.shows(one.pane)))
        ui.ask("pane.toggle", one.name);
    if (panes.add("by-hand/leave", "Whole run", false)) ui.ask("panel.story");
    const bool is_crowded = model.recording->scene.lanes.size() > 4;
    const ImVec2 at = ImGui::GetCursorScreenPos();
    const Area pane{at.x, at.y, at.x + ImGui::GetContentRegionAvail().x,
                    at.y + std::max(ui.em(17), area.height() * (is_crowded ? 0.46F : 0.36F))};
    draw_panes(ui, pane);
    compat::extend_content_to({pane.left, pane.bottom + ui.em(0.3F)});
  });
}

}  // namespace lockstep::viz
