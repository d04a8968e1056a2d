// The control of one setting: a slider, a switch or a row of choices.
#pragma once

#include <optional>
#include <string>
#include <utility>

#include "viz/panels/lab_panels.hpp"

namespace lockstep::viz {

class ParameterControls {
 public:
  /// A control is marked with `prefix` and the parameter's name.
  ParameterControls(LabDeskPtr lab, std::string prefix) : lab_(std::move(lab)), prefix_(std::move(prefix)) {}
  void draw(const Parameter& present, Ui& ui);

 private:
  LabDeskPtr lab_;
  std::string prefix_;
  std::optional<Parameter> held_;  // the slider being dragged, with the value that may not have run yet
};

}  // namespace lockstep::viz
