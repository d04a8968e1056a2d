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

/// A drag up or down scrolls the current column, since a finger has no wheel.
inline void scroll_column_by_drag() {
  const ImGuiIO& io = ImGui::GetIO();
  const ImVec2 corner = ImGui::GetWindowPos();
  const Area inside{corner.x, corner.y, corner.x + ImGui::GetWindowWidth() - ImGui::GetStyle().ScrollbarSize,
                    corner.y + ImGui::GetWindowHeight()};
  if (ImGui::IsWindowFocused() && ImGui::IsMouseDragging(0) &&
      inside.contains({io.MouseClickedPos[0].x, io.MouseClickedPos[0].y}))
    ImGui::SetScrollY(ImGui::GetScrollY() - io.MouseDelta.y);
}

}  // namespace lockstep::viz
