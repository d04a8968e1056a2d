// Where each control is on the screen, by its name: what tests and scripts click on. Filled while drawing, anew in
// every frame.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "lab/report/picture/sheet.hpp"
#include "viz/shell/focus.hpp"
#include "viz/story/picture_names.hpp"

namespace lockstep::viz {

struct Control {
  Area area;
  bool is_enabled = true;
  bool is_hovered = false;
};

class Marks {
 public:
  void clear() { controls_.clear(); focus.begin_frame(); }
  /// Records the ImGui item just drawn.
  void mark(std::string_view name, bool is_enabled = true);
  /// The same for one that takes the focus. True when the keyboard has pressed it.
  [[nodiscard]] bool mark_button(std::string_view name, const std::string& label);
  /// The same for a text field, which needs Focus::begin_field before it.
  void mark_field(const std::string& name, const std::string& label);
  /// The same for something drawn by hand.
  KeyInput mark_stop(TabStop stop);
  /// Names and labels of the buttons in view, in the order of drawing.
  std::vector<std::pair<std::string, std::string>> buttons() const;
  /// Records a part of something drawn by hand.
  void mark(std::string_view name, const Area& area) { controls_[std::string(name)] = {area, true, false}; }
  const Control* find(std::string_view name) const {
    const auto found = controls_.find(std::string(name));
    return found == controls_.end() ? nullptr : &found->second;
  }
  const std::map<std::string, Control>& all() const { return controls_; }

  Focus focus;

 private:
  std::map<std::string, Control> controls_;
};

}  // namespace lockstep::viz
