// The triangles of a Sheet that stays the same for many frames.
#pragma once

#include <array>
#include <optional>
#include <utility>
#include <vector>

#include "viz/shell/draw_sheet.hpp"

namespace lockstep::viz {

/// Tessellating a timeline takes half of a frame, and copying its triangles a twentieth.
class SheetMesh {
 public:
  /// As draw_sheet(). Needs: clear() was called if the sheet has changed.
  std::size_t draw(const Sheet& sheet, ImDrawList& list, Point origin, const Fonts& fonts);
  void clear() { made_for_.reset(); }

 private:
  struct Batch {
    ImVec4 clip;
    std::vector<ImDrawIdx> indices;  ///< into vertices_, plus base_
  };

  void copy_to(ImDrawList& list);

  std::optional<std::pair<std::array<float, 6>, int>> made_for_;  // origin and clip rectangle; the font atlas
  std::vector<ImDrawVert> vertices_;
  std::vector<Batch> batches_;
  unsigned base_ = 0;
  std::size_t primitives_ = 0;
};

}  // namespace lockstep::viz
