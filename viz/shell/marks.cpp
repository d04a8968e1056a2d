#include "viz/shell/marks.hpp"

#include "viz/shell/imgui_compat.hpp"

namespace lockstep::viz {

void Marks::mark(std::string_view name, bool is_enabled) {
  controls_[std::string(name)] = {item_area(), is_enabled, ImGui::IsItemHovered()};
}

bool Marks::mark_button(std::string_view name, const std::string& label) {
  mark(name);
  return focus.add({std::string(name), label, item_area()}).is_pressed;
}

void Marks::mark_field(const std::string& name, const std::string& label) {
  mark(name);
  focus.end_field(name, label);
}

KeyInput Marks::mark_stop(TabStop stop) {
  mark(stop.name, stop.area);
  return focus.add(std::move(stop));
}

std::vector<std::pair<std::string, std::string>> Marks::buttons() const {
  std::vector<std::pair<std::string, std::string>> all;
  for (const TabStop& stop : focus.stops())
    if (stop.kind == TabStop::Kind::button && stop.area.overlaps(stop.clip)) all.emplace_back(stop.name, stop.label);
  return all;
}

}  // namespace lockstep::viz
