// The control of one setting: a slider, a switch or a row of choices.
#pragma once

#include <array>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "viz/panels/lab_panels.hpp"

namespace lockstep::viz {

class ParameterControls {
 public:
  explicit ParameterControls(LabDeskPtr lab) : lab_(std::move(lab)) {}
  void begin_frame() { drawn_.clear(); }
  /// Notes that this frame has a control for the setting. False: it had one already.
  bool claim(const std::string& pointer) { return drawn_.insert(pointer).second; }
  bool has_drawn(const std::string& pointer) const { return drawn_.contains(pointer); }
  /// Unless this frame has a control for it. It is marked "lab/" and the parameter's name.
  void draw(const Parameter& present, Ui& ui);
  /// False: the scenario has no such setting, or it has been drawn.
  bool draw_as(const std::string& pointer, const std::string& label, Ui& ui);

 private:
  /// In place of its slider.
  void draw_field(const Parameter& parameter, Ui& ui);

  LabDeskPtr lab_;
  std::set<std::string> drawn_;
  struct Field {
    std::string name;
    std::array<char, 40> text{};
    bool has_had_focus = false;
  };
  std::optional<Field> field_;
  std::optional<Parameter> held_;  // the slider being dragged, with the value that may not have run yet
};

}  // namespace lockstep::viz
