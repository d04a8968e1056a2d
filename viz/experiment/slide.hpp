// An experiment's charts as a picture for a slide.
#pragma once

#include "lab/sweep/experiment/charts.hpp"

namespace lockstep::viz {

/// The picture of chart::slide_svg(), 1920 pixels wide.
std::string slide_png(const chart::Figure& figure);

}  // namespace lockstep::viz
