// The line that a partition draws around one of its sides.
#pragma once

#include "lab/report/stage/layout.hpp"

namespace lockstep::stage {

struct Boundary {
  /// Closed polygons, which enclose one side and no other box. Only a stage of three or more rows can need several.
  std::vector<std::vector<Point>> outlines;
  std::vector<std::size_t> beyond;  ///< the boxes of the other side
};

/// Around the side that has the simpler outline.
Boundary boundary_of(const Partition& partition, const StageLayout& layout);

}  // namespace lockstep::stage
