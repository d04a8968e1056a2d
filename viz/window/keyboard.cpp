#include "viz/window/keyboard.hpp"

#include <GLFW/glfw3.h>

namespace lockstep::viz {
namespace {

#ifdef __APPLE__
constexpr bool has_command_key = true;
#else
constexpr bool has_command_key = false;
#endif

char label_of_key(int key, int scancode) {
  const char* const name = key > GLFW_KEY_SPACE && key < GLFW_KEY_ESCAPE ? glfwGetKeyName(key, scancode) : nullptr;
  return name != nullptr && std::string_view(name).size() == 1 ? *name : '\0';
}

/// Asked for each key, since the user can switch layouts at any time.
bool has_latin_layout() {
  for (int key = GLFW_KEY_A; key <= GLFW_KEY_Z; ++key)
    if (const char label = label_of_key(key, 0); label >= 'a' && label <= 'z') return true;
  return false;
}

}  // namespace

Keystroke keystroke_of(int key, int scancode, int mods) {
  return {.position = key == GLFW_KEY_KP_ENTER ? Key::enter : static_cast<Key>(key),
          .held = {.ctrl = (mods & GLFW_MOD_CONTROL) != 0 || (has_command_key && (mods & GLFW_MOD_SUPER) != 0),
                   .shift = (mods & GLFW_MOD_SHIFT) != 0,
                   .alt = (mods & GLFW_MOD_ALT) != 0},
          .label = label_of_key(key, scancode),
          .is_latin = has_latin_layout()};
}

Modifiers held_modifiers(GLFWwindow* window) {
  const auto is_down = [window](int left, int right) {
    return glfwGetKey(window, left) == GLFW_PRESS || glfwGetKey(window, right) == GLFW_PRESS;
  };
  return {.ctrl = is_down(GLFW_KEY_LEFT_CONTROL, GLFW_KEY_RIGHT_CONTROL) ||
                  (has_command_key && is_down(GLFW_KEY_LEFT_SUPER, GLFW_KEY_RIGHT_SUPER)),
          .shift = is_down(GLFW_KEY_LEFT_SHIFT, GLFW_KEY_RIGHT_SHIFT),
          .alt = is_down(GLFW_KEY_LEFT_ALT, GLFW_KEY_RIGHT_ALT)};
}

}  // namespace lockstep::viz
