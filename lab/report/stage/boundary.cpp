#include "lab/report/stage/boundary.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

namespace lockstep::stage {
namespace {

/// The part of a row from the first box of a side to its last.
struct RowPart {
  Area area;
  std::vector<Area> gaps;  // other boxes in it, from the left
};

std::optional<RowPart> part_of_row(const std::vector<std::size_t>& row, const std::vector<std::size_t>& side,
                                   const StageLayout& layout) {
  const float em = layout.em;
  const float margin = row.size() > 1
                           ? std::min(0.7F * em, 0.45F * (layout.boxes[row[1]].left - layout.boxes[row[0]].right))
                           : 0.7F * em;
  std::optional<RowPart> part;
  bool has_gap = false;
  for (const std::size_t index : row) {
    const bool is_member = std::find(side.begin(), side.end(), index) != side.end();
    const bool follows_gap = std::exchange(has_gap, !is_member);
    if (!is_member) continue;
    const Area& box = layout.boxes[index];
    if (!part)
      part = RowPart{{box.left - margin, box.top - 0.6F * em, 0, box.bottom + 0.6F * em}, {}};
    else if (follows_gap)
      part->gaps.push_back({part->area.right, box.top - 0.2F * em, box.left - margin, box.bottom + 0.2F * em});
    part->area.right = box.right + margin;
  }
  return part;
}

/// Clockwise around parts of consecutive rows. A gap is a notch in the first and last row, and a hole in the others.
void add_outlines(const std::vector<RowPart>& parts, std::vector<std::vector<Point>>& outlines) {
  if (parts.empty()) return;
  std::vector<Point> line;
  const float top = parts.front().area.top, bottom = parts.back().area.bottom;
  const auto add = [&line](std::initializer_list<Point> corners) {
    for (const Point corner : corners) line.push_back(corner);
  };
  for (const Area& gap : parts.front().gaps)
    add({{gap.left, top}, {gap.left, gap.bottom}, {gap.right, gap.bottom}, {gap.right, top}});
  for (const RowPart& part : parts) add({{part.area.right, part.area.top}, {part.area.right, part.area.bottom}});
  for (auto gap = parts.back().gaps.rbegin(); parts.size() > 1 && gap != parts.back().gaps.rend(); ++gap)
    add({{gap->right, bottom}, {gap->right, gap->top}, {gap->left, gap->top}, {gap->left, bottom}});
  for (auto part = parts.rbegin(); part != parts.rend(); ++part)
    add({{part->area.left, part->area.bottom}, {part->area.left, part->area.top}});
  outlines.push_back(std::move(line));
  for (std::size_t i = 1; i + 1 < parts.size(); ++i)
    for (const Area& gap : parts[i].gaps)
      outlines.push_back({{gap.left, gap.top}, {gap.right, gap.top}, {gap.right, gap.bottom}, {gap.left, gap.bottom}});
}

Boundary boundary_around(const std::vector<std::size_t>& side, const std::vector<std::size_t>& beyond,
                         const StageLayout& layout) {
  Boundary boundary{{}, beyond};
  std::vector<RowPart> parts;
  for (const std::vector<std::size_t>& row : layout.rows)
    if (std::optional<RowPart> part = part_of_row(row, side, layout))
      parts.push_back(std::move(*part));
    else
      add_outlines(std::exchange(parts, {}), boundary.outlines);
  add_outlines(parts, boundary.outlines);
  return boundary;
}

}  // namespace

Boundary boundary_of(const Partition& partition, const StageLayout& layout) {
  const Boundary one = boundary_around(partition.one, partition.other, layout),
                 other = boundary_around(partition.other, partition.one, layout);
  // A line around the smaller side would suggest that it reaches nobody.
  const bool is_total = partition.one.size() + partition.other.size() == layout.boxes.size();
  const auto cost = [&](const Boundary& of) {
    return std::tuple(of.outlines.size(), of.outlines.front().size(),
                      is_total ? layout.boxes.size() - of.beyond.size() : of.beyond.size());
  };
  return cost(other) < cost(one) ? other : one;
}

}  // namespace lockstep::stage
