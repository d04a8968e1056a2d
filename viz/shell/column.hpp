// A column of a page that scrolls by itself, until the end of the scope.
#pragma once

#include <algorithm>

#include "viz/shell/imgui_compat.hpp"

namespace lockstep::viz {

class Column {
 public:
  Column(const char* name, const Area& area) {
    ImGui::SetCursorScreenPos({area.left, area.top});
    ImGui::BeginChild(name, {std::max(1.0F, area.width()), std::max(1.0F, area.height())});
  }
  ~Column() { ImGui::EndChild(); }
  Column(const Column&) = delete;
  Column& operator=(const Column&) = delete;
};

}  // namespace lockstep::viz
