// The panes of a run, and the actions that arrange them.
#include <fmt/format.h>

#include <algorithm>

#include "viz/shell/app.hpp"
#include "viz/shell/column.hpp"
#include "viz/shell/controls.hpp"

namespace lockstep::viz {

void App::add_workspace_actions() {
  actions_.add(action::toggle_pane, &Model::toggle, [](const Model&) {
    std::vector<Offer> offers;
    for (const PaneName& one : pane_names) offers.push_back({action::toggle_pane(one.pane), one.title, one.hint});
    return offers;
  });
  actions_.add(action::open_panel, [this](Model& m, const std::string& name) {
    const Panel* const wanted = panel(name);
    if (wanted == nullptr || wanted->dock() == Dock::over) {
      m.notice = expected_argument("the name of a panel", name);
      return;
    }
    m.display.shows_panels = true;
    m.screens.end_presentation();
    if (wanted->tab() != wanted->name()) m.display.shows_more = true;
    open_tab(*wanted);
  });
  actions_.add(action::close_advice, [](Model& m) { m.screens.close_page<AdviceForm>(); });
  actions_.add(action::set_focus, [this](Model&, const std::string& name) { marks_.focus.set(name, false); });
  actions_.add(action::press_focus, [this](Model&, const std::string& name) { marks_.focus.set(name, true); });
}

App::TabAction::TabAction(const Panel& panel)
    : name(fmt::format("panel.{}", panel.name())),
      title(fmt::format("Panel: {}", panel.title())),
      action{{.name = name, .title = title}} {}

void App::add_tab_action(const Panel& panel) {
  const TabAction& tab = tab_actions_.emplace_back(panel);
  actions_.add(tab.action, [this, &panel](Model&) { perform(action::open_panel(std::string(panel.name()))); });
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
  model.frame.signs = timeline_.picture().signs;
}

void App::draw_small_by_hand(Ui& ui, const Area& area) {
  const Column page("by-hand", area.grown(-ui.em(0.5F)));
  by_hand().draw_page(model, ui, [&] {
    ToggleRow panes(ui);
    for (const PaneName& one : pane_names)
      if (panes.add(fmt::format("by-hand/pane/{}", one.name), one.title, model.shows(one.pane)))
        ui.ask(action::toggle_pane(one.pane));
    if (panes.add("by-hand/leave", "Whole run", false)) ui.ask(action::open_panel("story"));
    const bool is_crowded = model.recording->scene.lanes.size() > 4;
    const ImVec2 at = ImGui::GetCursorScreenPos();
    const Area pane{at.x, at.y, at.x + ImGui::GetContentRegionAvail().x,
                    at.y + std::max(ui.em(17), area.height() * (is_crowded ? 0.46F : 0.36F))};
    draw_panes(ui, pane);
    compat::extend_content_to({pane.left, pane.bottom + ui.em(0.3F)});
  });
}

}  // namespace lockstep::viz
