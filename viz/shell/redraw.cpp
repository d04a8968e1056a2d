#include "viz/shell/redraw.hpp"

namespace lockstep::viz {

std::string frame_bytes(const ImDrawData& frame, Colour ground, int width, int height) {
  std::string bytes;
  const auto append = [&](const auto* values, int count = 1) {
    if (count > 0)
      bytes.append(reinterpret_cast<const char*>(values), sizeof *values * static_cast<std::size_t>(count));
  };
  append(&ground);
  append(&width);
  append(&height);
  append(&frame.DisplaySize);
  for (int i = 0; i < frame.CmdListsCount; ++i) {
    const ImDrawList& list = *frame.CmdLists[i];
    append(list.VtxBuffer.Data, list.VtxBuffer.Size);
    append(list.IdxBuffer.Data, list.IdxBuffer.Size);
    for (const ImDrawCmd& command : list.CmdBuffer) {
      append(&command.ClipRect);
      append(&command.ElemCount);
    }
  }
  return bytes;
}

bool has_pending_input() {
  const ImGuiIO& io = ImGui::GetIO();
  const bool let_go = io.MouseReleased[0] || io.MouseReleased[1] || io.MouseReleased[2];
  return let_go || io.MouseWheel != 0 || io.MouseDelta.x != 0 || io.MouseDelta.y != 0 || ImGui::IsAnyMouseDown() ||
         ImGui::IsAnyItemActive();
}

}  // namespace lockstep::viz
