#include "viz/shell/sheet_mesh.hpp"

#include <algorithm>

namespace lockstep::viz {

std::size_t SheetMesh::draw(const Sheet& sheet, ImDrawList& list, Point origin, const Fonts& fonts) {
  const ImVec2 low = list.GetClipRectMin(), high = list.GetClipRectMax();
  const std::pair now(std::array{origin.x, origin.y, low.x, low.y, high.x, high.y}, fonts.atlas_version());
  if (made_for_ == now) {
    copy_to(list);
    return primitives_;
  }
  const int first_vertex = list.VtxBuffer.Size;
  const auto first_index = static_cast<unsigned>(list.IdxBuffer.Size);
  const unsigned base = list._VtxCurrentIdx;
  primitives_ = draw_sheet(sheet, list, origin, fonts);
  clear();
  // From 1.92 on, glyphs move within the atlas at any time. And 16-bit indices start again from 0 when they run out.
  if (IMGUI_VERSION_NUM >= 19200 ||
      list._VtxCurrentIdx != base + static_cast<unsigned>(list.VtxBuffer.Size - first_vertex))
    return primitives_;
  made_for_ = now;
  base_ = base;
  vertices_.assign(list.VtxBuffer.begin() + first_vertex, list.VtxBuffer.end());
  batches_.clear();
  for (const ImDrawCmd& command : list.CmdBuffer) {
    const unsigned begin = std::max(command.IdxOffset, first_index), end = command.IdxOffset + command.ElemCount;
    if (begin >= end) continue;
    batches_.push_back({command.ClipRect, {list.IdxBuffer.Data + begin, list.IdxBuffer.Data + end}});
  }
  return primitives_;
}

void SheetMesh::copy_to(ImDrawList& list) {
  list.PrimReserve(0, static_cast<int>(vertices_.size()));
  if (const unsigned shift = list._VtxCurrentIdx - std::exchange(base_, list._VtxCurrentIdx); shift != 0)
    for (Batch& batch : batches_)
      for (ImDrawIdx& index : batch.indices) index = static_cast<ImDrawIdx>(index + shift);
  list._VtxWritePtr = std::copy(vertices_.begin(), vertices_.end(), list._VtxWritePtr);
  list._VtxCurrentIdx += static_cast<unsigned>(vertices_.size());
  for (const Batch& batch : batches_) {
    list.PushClipRect({batch.clip.x, batch.clip.y}, {batch.clip.z, batch.clip.w});
    list.PrimReserve(static_cast<int>(batch.indices.size()), 0);
    list._IdxWritePtr = std::copy(batch.indices.begin(), batch.indices.end(), list._IdxWritePtr);
    list.PopClipRect();
  }
}

}  // namespace lockstep::viz
