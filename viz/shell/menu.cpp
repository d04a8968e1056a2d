#include "viz/shell/menu.hpp"

#include <algorithm>

#include "viz/shell/column.hpp"
#include "viz/shell/controls.hpp"

namespace lockstep::viz {

PopupMenu::PopupMenu(Ui& ui, float width, std::optional<Point> corner) : ui_(ui) {
  constexpr ImGuiWindowFlags flags = ImGuiWindowFlags_NoTitleBar | ImGuiWindowFlags_NoResize | ImGuiWindowFlags_NoMove |
                                     ImGuiWindowFlags_NoSavedSettings;
  const ImVec2 screen = ImGui::GetIO().DisplaySize;
  // The click that closes the menu must not reach the stage, where it would inject a fault.
  ImGui::SetNextWindowPos({0, 0});
  ImGui::SetNextWindowSize(screen);
  ImGui::Begin("##behind-menu", nullptr, flags | ImGuiWindowFlags_NoBackground);
  if (ImGui::IsWindowHovered() && (ImGui::IsMouseClicked(0) || ImGui::IsMouseClicked(1))) ui.ask(action::close_menu());
  float& height = *ImGui::GetStateStorage()->GetFloatRef(ImGui::GetID("height"));
  ImGui::End();

  width = std::min(width, screen.x);
  const Point at = corner.value_or(ui.focus().anchor().value_or(Point{screen.x / 3, screen.y / 3}));
  ImGui::SetNextWindowPos({std::max(0.0F, std::min(at.x, screen.x - width)),
                           corner ? at.y : std::max(0.0F, std::min(at.y, screen.y - height))});
  ImGui::SetNextWindowSizeConstraints({width, 0}, {width, std::max(1.0F, screen.y - (corner ? at.y : 0))});
  ImGui::PushStyleVar(ImGuiStyleVar_WindowBorderSize, 1);
  ImGui::PushStyleColor(ImGuiCol_WindowBg, vec(ui.look.panel));
  ImGui::PushStyleColor(ImGuiCol_Border, vec(ui.look.quiet));
  ImGui::Begin("##menu", nullptr, flags | ImGuiWindowFlags_AlwaysAutoResize);
  ImGui::PopStyleColor(2);
  ImGui::PopStyleVar();
  height = ImGui::GetWindowHeight();
  scroll_column_by_drag();
  ui.focus().begin_dialog(true);
}

bool PopupMenu::item(const std::string& name, const std::string& label) {
  ImGui::PushStyleColor(ImGuiCol_Button, vec(ui_.look.panel));
  ImGui::PushStyleVar(ImGuiStyleVar_ButtonTextAlign, {0, 0.5F});
  const bool is_chosen = button(ui_, {.name = name, .label = label, .width = ImGui::GetContentRegionAvail().x});
  ImGui::PopStyleVar();
  ImGui::PopStyleColor();
  if (is_chosen) ui_.ask(action::close_menu());
  return is_chosen;
}

}  // namespace lockstep::viz
