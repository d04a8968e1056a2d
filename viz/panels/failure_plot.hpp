// The failure rate over a slider's range, drawn under that slider and on its axis.
#pragma once

#include "viz/lab/slider_plot.hpp"
#include "viz/shell/panel.hpp"

namespace lockstep::viz {

/// `slider`: as it is drawn, with its present value. `gutter`: the width beside it, which takes the axis labels.
void draw_failure_plot(const SliderPlot& plot, const Parameter& slider, float gutter, Ui& ui);

}  // namespace lockstep::viz
