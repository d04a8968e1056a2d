// The viewer on a page's canvas. The page's script sends it the input and asks for frames.
#pragma once

#include <optional>
#include <string>

#include "viz/shell/errands.hpp"

namespace lockstep::viz {

class BrowserPage {
 public:
  /// Where the build puts the catalogue in the page's file system.
  static constexpr const char* catalogue = "/scenarios";

  /// Needs: an ImGui context, and a current WebGL context. `scale`: the canvas's pixels per CSS pixel.
  BrowserPage(float scale, Theme theme);

  /// Whether another frame should follow without further input.
  bool frame(int width, int height, double seconds);
  void key(Key key, Modifiers held, bool is_down);
  /// The text of the next paste.
  void set_clipboard(std::string text) { clipboard_ = std::move(text); }

  /// A URL's fragment: a link, a name from the catalogue, "#new", or nothing for the first lesson.
  void open_fragment(const std::string& fragment);
  void open_file(const std::string& path) { errands_.open(path); }
  /// The earlier drafts, each with its "text" and its "time" in words.
  void set_drafts(const Json& drafts);

  App& app() { return app_; }
  /// What is shown, as JSON: for the page's text alternative, and for tests.
  std::string status();

 private:
  Fonts fonts_;
  App app_;
  Errands errands_;
  std::string clipboard_;
  std::string on_screen_;  // frame_bytes() of the frame that is shown
};

}  // namespace lockstep::viz
