// The window's icon: the padlock of lockstep.svg, for a viewer that runs without its desktop entry.
#pragma once

struct GLFWwindow;

namespace lockstep::viz {

void set_icon(GLFWwindow* window);

}  // namespace lockstep::viz
