// A run as a picture that stands still, in pixels: what `lockstep export --out x.png` writes.
#pragma once

#include <string>
#include <vector>

#include "lab/report/picture/occasion.hpp"
#include "lab/report/picture/still.hpp"
#include "lab/scenario/run.hpp"

namespace lockstep::viz {

/// The same picture as the SVG, as a PNG file.
std::string still_png(const Scenario& scenario, const Run& run, picture::Occasion occasion);

struct FigurePart {
  const picture::Recording& recording;
  picture::StillOptions options;
};
/// One below the other. Also between two frames of a window. Needs: there is one, and all have its occasion.
std::string figure_png(const std::vector<FigurePart>& parts);
std::string figure_svg(const std::vector<FigurePart>& parts);

}  // namespace lockstep::viz
