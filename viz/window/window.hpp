// The viewer in a window: GLFW, OpenGL 3, and frames only when something happens.
#pragma once

#include <optional>
#include <string>

#include "lab/report/picture/look.hpp"
#include "lab/scenario/variation.hpp"
#include "viz/shell/model.hpp"
#include "viz/story/picture_names.hpp"

namespace lockstep::viz {

struct WindowOptions {
  std::string scenario;  ///< empty: nothing is open at first
  std::vector<Change> changes;  ///< of --variant, --with and --seed
  std::string view;      ///< a view file
  std::string font;
  std::string catalogue;  ///< the folder of the lessons
  LockCommand lock_command{};
  std::string course;     ///< its folder
  bool shows_course = false;
  bool shows_choose = false;
  bool presents = false;
  bool shows_start = false;
  std::optional<float> scale;  ///< instead of what the screen says
  std::optional<std::string> at;  ///< where the cursor stands at first
  RealRun real;
  Theme theme = Theme::dark;
};

/// Runs until the window is closed. Gives the exit status: 0, or 2 when there can be no window.
int run_window(const WindowOptions& options);

}  // namespace lockstep::viz
