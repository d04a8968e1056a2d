// GLFW's keys as the viewer's.
#pragma once

#include "viz/shell/key_queue.hpp"

struct GLFWwindow;

namespace lockstep::viz {

/// From the arguments of a key callback. On macOS, Command counts as Ctrl.
Keystroke keystroke_of(int key, int scancode, int mods);
Modifiers held_modifiers(GLFWwindow* window);

}  // namespace lockstep::viz
