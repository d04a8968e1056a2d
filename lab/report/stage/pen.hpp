// Words and signs of any size on a sheet.
#pragma once

#include <cstdint>
#include <string_view>

#include "lab/report/picture/look.hpp"
#include "lab/report/picture/sheet.hpp"
#include "lab/report/stage/snapshot.hpp"

namespace lockstep::stage {

using picture::Area;
using picture::Colour;
using picture::Face;
using picture::Point;

enum class Align : std::uint8_t { left, centre, right };

struct Pen {
  picture::Sheet& sheet;
  float smallest = 0;  ///< of its lines, where there is room for that height
};

/// The height of a line that the back row can read: type of 16 px at 1080p, and never under 11 px.
/// `scale`: the display's.
float smallest_line(const Area& window, float scale);

/// In pixels, for letters that are `height` high.
float width_of(std::string_view text, Face face, float height);

/// Writes the longest wording that fits, as high as `room` or a little smaller. If none does, the shortest is made
/// smaller still, and at last cut short. Returns the area that it took.
Area write(const Pen& pen, const Area& room, const Wordings& wordings, Face face, Colour colour,
           Align align = Align::centre);

/// In as few lines and as large as fits, up to `height` for a line.
void write_paragraph(const Pen& pen, const Area& room, std::string_view text, float height, Colour colour,
                     Face face = Face::strong);

void draw_cross(picture::Sheet& sheet, Point at, float arm, Colour colour);

inline Point middle_of(const Area& area) { return {(area.left + area.right) / 2, (area.top + area.bottom) / 2}; }

}  // namespace lockstep::stage
