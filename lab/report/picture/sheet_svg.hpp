// A Sheet as an SVG file: the same primitives, text as text.
#pragma once

#include <string>
#include <string_view>

#include "lab/report/picture/font_metrics.hpp"
#include "lab/report/picture/sheet.hpp"

namespace lockstep::picture {

/// `metrics`: what the sheet was laid out with. Words are as wide as they say, whichever font the reader has. The same
/// sheet gives the same bytes everywhere: numbers are written from integers.
std::string svg_of(const Sheet& sheet, float width, float height, const FontMetrics& metrics);

/// With the five characters that XML reserves written as entities, and control characters as spaces.
std::string xml_text(std::string_view text);

}  // namespace lockstep::picture
