#include "viz/window/icon.hpp"

#include <GLFW/glfw3.h>

#include <algorithm>
#include <cmath>
#include <vector>

namespace lockstep::viz {

void set_icon(GLFWwindow* window) {
  constexpr int size = 64;
  std::vector<unsigned char> pixels;
  for (int row = 0; row < size; ++row)
    for (int column = 0; column < size; ++column) {
      const double x = std::fabs(column + 0.5 - 32), y = row + 0.5;
      // Signed distances from each outline.
      const double body = std::hypot(std::max(x - 18, 0.0), std::max(std::fabs(y - 44) - 10, 0.0)) - 6;
      const double shackle = std::max(std::fabs(std::hypot(x, std::min(y - 20, 0.0)) - 13) - 3.5, y - 30);
      const double keyhole = std::hypot(x, std::max(std::fabs(y - 44) - 4, 0.0)) - 4;
      const double covered = std::clamp(0.5 - std::max(std::min(body, shackle), -keyhole), 0.0, 1.0);
      pixels.insert(pixels.end(), {0x3b, 0x8e, 0xea, static_cast<unsigned char>(255 * covered)});
    }
  const GLFWimage image{size, size, pixels.data()};
  glfwSetWindowIcon(window, 1, &image);
}

}  // namespace lockstep::viz
