#include "viz/window/window.hpp"

#include <GLFW/glfw3.h>
#include <imgui_impl_glfw.h>
#include <imgui_impl_opengl3.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cmath>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <memory>
#include <string>
#include <thread>

#include "sim/scenario/program_name.hpp"
#include "viz/headless/image.hpp"
#include "viz/shell/errands.hpp"
#include "viz/shell/redraw.hpp"

namespace lockstep::viz {
namespace {

std::string window_title() {
#ifdef LOCKSTEP_UNOPTIMISED
  return "Lockstep (unoptimised; for faster searches, run " + program_name() + " view --optimised)";
#else
  return "Lockstep";
#endif
}

Image read_back(int width, int height) {
  Image image;
  image.width = width;
  image.height = height;
  image.pixels.resize(static_cast<std::size_t>(width) * static_cast<std::size_t>(height));
  std::vector<std::uint32_t> upside_down(image.pixels.size());
  glReadPixels(0, 0, width, height, GL_RGBA, GL_UNSIGNED_BYTE, upside_down.data());
  const auto row = static_cast<std::size_t>(width);
  for (std::size_t y = 0; y < static_cast<std::size_t>(height); ++y)
    std::copy_n(&upside_down[(static_cast<std::size_t>(height) - 1 - y) * row], row, &image.pixels[y * row]);
  for (std::uint32_t& pixel : image.pixels) pixel |= 0xFF000000U;
  return image;
}

/// Among the user's other state (XDG base directories); empty: there is none.
std::filesystem::path state_folder() {
  const char* const state = std::getenv("XDG_STATE_HOME");
  const char* const home = std::getenv("HOME");
  if ((state == nullptr || *state == '\0') && home == nullptr) return {};
  return (state != nullptr && *state != '\0' ? std::filesystem::path(state) : std::filesystem::path(home) / ".local/state") /
         "lockstep";
}

/// Whoever opens the viewer for the first time is shown around. That they were is remembered in an empty file.
bool is_first_visit() {
  const std::filesystem::path folder = state_folder();
  if (folder.empty()) return true;
  std::error_code error;
  if (std::filesystem::exists(folder / "viewer-tour-seen", error)) return false;
  std::filesystem::create_directories(folder, error);
  std::ofstream(folder / "viewer-tour-seen");
  return true;
}

class Window {
 public:
  explicit Window(const WindowOptions& options) : options_(options) {}

  int run() {
    glfwSetErrorCallback([](int, const char* words) { std::cerr << "lockstep-viz: " << words << "\n"; });
    if (glfwInit() == 0) return no_window();
    const bool has_core_profile = open_with_core_profile();
    if (!has_core_profile) {
      glfwDefaultWindowHints();
      glfwWindowHint(GLFW_CONTEXT_VERSION_MAJOR, 3);
      open_on_screen();
    }
    if (window_ == nullptr) {
      glfwTerminate();
      return no_window();
    }
    glfwMakeContextCurrent(window_);
    glfwSwapInterval(1);
    ImGui::CreateContext();
    ImGui::GetIO().IniFilename = nullptr;
    {
      Fonts fonts(ImGui::GetIO(), find_fonts(options_.font),
                  letters_for(std::clamp(options_.scale.value_or(screen_scale()), 0.5F, 4.0F)));
      fonts_ = &fonts;
      glfwSetWindowUserPointer(window_, this);
      glfwSetDropCallback(window_, [](GLFWwindow* w, int count, const char** paths) {
        static_cast<Window*>(glfwGetWindowUserPointer(w))->session_->open_dropped({paths, paths + count});
      });
      glfwSetWindowRefreshCallback(window_, [](GLFWwindow* w) {
        static_cast<Window*>(glfwGetWindowUserPointer(w))->on_screen_.clear();
      });
      glfwSetKeyCallback(window_, [](GLFWwindow* w, int key, int, int what, int mods) {
        if (what != GLFW_REPEAT) static_cast<Window*>(glfwGetWindowUserPointer(w))->keys_.add(static_cast<Key>(key), what == GLFW_PRESS);
        if (what == GLFW_RELEASE || key < 0) return;
        Modifiers held;
        held.ctrl = (mods & GLFW_MOD_CONTROL) != 0;
        held.shift = (mods & GLFW_MOD_SHIFT) != 0;
        held.alt = (mods & GLFW_MOD_ALT) != 0;
        static_cast<Window*>(glfwGetWindowUserPointer(w))->app_->tell_key({static_cast<Key>(key), held});
      });
      ImGui_ImplGlfw_InitForOpenGL(window_, true);
      ImGui_ImplOpenGL3_Init(has_core_profile ? "#version 150" : "#version 130");
      App app(fonts);
      app_ = &app;
      Errands session(app, [this] {
        int width = 0, height = 0;
        glfwGetFramebufferSize(window_, &width, &height);
        // Drawn once more, as what is in front may be gone.
        if (ImGui::GetDrawData() == nullptr) return std::string();
        render(ground_, width, height);
        return png_of(read_back(width, height));
      });
      session_ = &session;
      app.model.theme = options_.theme;
      app.model.catalogue = options_.catalogue;
      app.model.real = options_.real;
      app.model.course = options_.course;
      app.model.is_presenting = options_.presents;
      session.keep_state_in(state_folder().string());
      if (options_.shows_course) session.open_course("");
      if (!options_.view.empty()) session.open(options_.view);
      if (!options_.shows_course && !options_.shows_choose && !options_.presents && !options_.real.recording && is_first_visit())
        app.perform("tour.start");
      if (options_.shows_start) app.perform("start.open");
      if (!options_.scenario.empty()) session.open(options_.scenario, options_.changes);
      app.model.shows_choose |= options_.shows_choose;
      loop(app, session);
      ImGui_ImplOpenGL3_Shutdown();
      ImGui_ImplGlfw_Shutdown();
    }
    ImGui::DestroyContext();
    glfwDestroyWindow(window_);
    glfwTerminate();
    return 0;
  }

 private:
  /// macOS has no other kind of OpenGL 3. Failure is silent, since old drivers get a second try with 3.0.
  bool open_with_core_profile() {
    glfwWindowHint(GLFW_CONTEXT_VERSION_MAJOR, 3);
    glfwWindowHint(GLFW_CONTEXT_VERSION_MINOR, 2);
    glfwWindowHint(GLFW_OPENGL_PROFILE, GLFW_OPENGL_CORE_PROFILE);
    glfwWindowHint(GLFW_OPENGL_FORWARD_COMPAT, GLFW_TRUE);
    const GLFWerrorfun report = glfwSetErrorCallback(nullptr);
    open_on_screen();
    glfwSetErrorCallback(report);
    return window_ != nullptr;
  }

  /// What is left of the screen's scale: on macOS and Wayland, a window's coordinates are scaled already.
  float screen_scale() const {
    float scale = 1;
    int width = 0, pixels_wide = 0;
    glfwGetWindowContentScale(window_, &scale, nullptr);
    glfwGetWindowSize(window_, &width, nullptr);
    glfwGetFramebufferSize(window_, &pixels_wide, nullptr);
    return pixels_wide > width ? scale * static_cast<float>(width) / static_cast<float>(pixels_wide) : scale;
  }

  /// As large as is comfortable, and no larger than the part of the screen that is free; in its middle.
  void open_on_screen() {
    int width = 1600, height = 1000, left = 0, top = 0, free_width = 0, free_height = 0;
    if (GLFWmonitor* const screen = glfwGetPrimaryMonitor())
      glfwGetMonitorWorkarea(screen, &left, &top, &free_width, &free_height);
    constexpr int frame = 40;  // what a window manager adds at the top, about
    if (free_width > 0 && free_height > frame) {
      width = std::min(width, free_width);
      height = std::min(height, free_height - frame);
    }
    glfwWindowHint(GLFW_VISIBLE, GLFW_FALSE);  // until it is in its place
    window_ = glfwCreateWindow(width, height, window_title().c_str(), nullptr, nullptr);
    if (window_ == nullptr) return;
    if (free_width > 0)
      glfwSetWindowPos(window_, left + (free_width - width) / 2, top + frame + (free_height - frame - height) / 2);
    glfwShowWindow(window_);
  }

  void toggle_full_screen() {
    auto& [left, top, width, height] = windowed_;
    if (glfwGetWindowMonitor(window_) != nullptr) return glfwSetWindowMonitor(window_, nullptr, left, top, width, height, 0);
    glfwGetWindowPos(window_, &left, &top);
    glfwGetWindowSize(window_, &width, &height);
    // The screen that has the window's middle: for a lecturer, the projector.
    int count = 0;
    GLFWmonitor** const screens = glfwGetMonitors(&count);
    for (int i = 0; i < count; ++i) {
      int x = 0, y = 0;
      glfwGetMonitorPos(screens[i], &x, &y);
      const GLFWvidmode* const mode = glfwGetVideoMode(screens[i]);
      x = left + width / 2 - x;
      y = top + height / 2 - y;
      if (mode != nullptr && x >= 0 && y >= 0 && x < mode->width && y < mode->height)
        return glfwSetWindowMonitor(window_, screens[i], 0, 0, mode->width, mode->height, mode->refreshRate);
    }
  }

  static int no_window() {
    std::cerr << "lockstep-viz: cannot open a window. Without a display, use: lockstep-viz --screenshot OUT.png "
                 "SCENARIO\n";
    return 2;
  }

  void loop(App& app, Errands& session) {
    double last = glfwGetTime();
    int frames_left = frames_after_event;
    double watched = last;
    while (!session.wants_to_quit()) {
      // Nothing moves: sleep until something happens. Work in the background: look again soon.
      constexpr double watch_every = 0.5;
      if (app.is_moving() || frames_left > 0) {
        glfwPollEvents();
      } else {
        const double before = glfwGetTime(), timeout = session.is_busy() ? 0.02 : watch_every;
        glfwWaitEventsTimeout(timeout);
        const bool something_happened = glfwGetTime() - before < timeout - 0.001;
        if (something_happened) frames_left = frames_after_event;
      }
      if (glfwGetTime() - watched >= watch_every) {
        watched = glfwGetTime();
        if (session.watch_files()) frames_left = frames_after_event;
      }
      if (glfwWindowShouldClose(window_) != 0) {
        glfwSetWindowShouldClose(window_, GLFW_FALSE);  // there may be a question first
        app.perform("quit");
      }
      // A key that came while the last frames were drawn wants frames of its own: to be seen, and to be acted on.
      if (app.is_moving()) frames_left = frames_after_event;
      const bool was_busy = session.is_busy();
      session.work();
      if (std::exchange(app.model.host_request, "") == "full-screen") toggle_full_screen();
      if (was_busy || session.is_busy()) frames_left = std::max(frames_left, 1);
      if (glfwGetWindowAttrib(window_, GLFW_ICONIFIED) != 0) continue;
      const double now = glfwGetTime();
      draw(app, std::clamp(now - last, 1e-4, 0.1));
      last = now;
      if (has_pending_input() || !keys_.is_empty()) frames_left = frames_after_event;
      if (frames_left > 0) --frames_left;
    }
  }

  void draw(App& app, double seconds) {
    int width = 0, height = 0, pixels_wide = 0, pixels_high = 0;
    glfwGetWindowSize(window_, &width, &height);
    glfwGetFramebufferSize(window_, &pixels_wide, &pixels_high);
    ImGui_ImplOpenGL3_NewFrame();
    if (fonts_->add_glyphs(ImGui::GetIO())) {
      on_screen_.clear();
#if IMGUI_VERSION_NUM < 19200
      ImGui_ImplOpenGL3_DestroyFontsTexture();
      ImGui_ImplOpenGL3_CreateFontsTexture();
#endif
    }
    ImGui_ImplGlfw_NewFrame();
    keys_.feed(ImGui::GetIO());
    ImGui::NewFrame();
    app.frame(static_cast<float>(width), static_cast<float>(height), seconds);
    ImGui::Render();
    ground_ = Look(app.model.theme).ground;
    // Without a graphics card a frame is costly to draw, so one that is on the screen already is left out.
    std::string frame = frame_bytes(*ImGui::GetDrawData(), ground_, pixels_wide, pixels_high);
    if (frame == on_screen_) {
      std::this_thread::sleep_for(std::chrono::milliseconds(16));  // as swapping the buffers would wait for the screen
      return;
    }
    on_screen_ = std::move(frame);
    render(ground_, pixels_wide, pixels_high);
    glfwSwapBuffers(window_);
  }

  static void render(Colour ground, int width, int height) {
    glViewport(0, 0, width, height);
    glClearColor(static_cast<float>(ground.red) / 255, static_cast<float>(ground.green) / 255,
                 static_cast<float>(ground.blue) / 255, 1);
    glClear(GL_COLOR_BUFFER_BIT);
    ImGui_ImplOpenGL3_RenderDrawData(ImGui::GetDrawData());
  }

  const WindowOptions& options_;
  GLFWwindow* window_ = nullptr;
  Fonts* fonts_ = nullptr;
  compat::KeyQueue keys_;
  App* app_ = nullptr;
  Errands* session_ = nullptr;
  Colour ground_;
  std::array<int, 4> windowed_{};  ///< its place and size before it filled the screen
  std::string on_screen_;  ///< frame_bytes() the frame that is shown; empty when the window has lost it
};

}  // namespace

int run_window(const WindowOptions& options) { return Window(options).run(); }

}  // namespace lockstep::viz
