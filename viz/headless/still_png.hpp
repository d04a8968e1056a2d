// A run as a picture that stands still, in pixels: what `lockstep export --out x.png` writes.
#pragma once

#include <string>

#include "sim/report/picture/occasion.hpp"
#include "sim/report/picture/still.hpp"
#include "sim/scenario/run.hpp"

namespace lockstep::viz {

/// The same picture as the SVG, as a PNG file.
std::string still_png(const Scenario& scenario, const Run& run, picture::Occasion occasion);
/// Also between two frames of a window.
std::string figure_png(const picture::Recording& recording, const picture::StillOptions& options);

}  // namespace lockstep::viz
