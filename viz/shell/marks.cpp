#include "viz/shell/marks.hpp"

#include "viz/shell/imgui_compat.hpp"

namespace lockstep::viz {

void Marks::mark(std::string_view name, bool is_enabled) {
  const ImVec2 low = ImGui::GetItemRectMin(), high = ImGui::GetItemRectMax();
  controls_[std::string(name)] = {{low.x, low.y, high.x, high.y}, is_enabled, ImGui::IsItemHovered()};
}

void Marks::mark_button(std::string_view name, const std::string& label, bool is_enabled) {
  mark(name, is_enabled);
  if (is_enabled && ImGui::IsItemVisible()) buttons_.emplace_back(name, label);
}

}  // namespace lockstep::viz
