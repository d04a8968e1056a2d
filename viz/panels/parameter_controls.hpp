// The control of one setting: a slider, a switch or a row of choices.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <utility>

#include "viz/panels/lab_panels.hpp"

namespace lockstep::viz {

class ParameterControls {
 public:
  /// A control is marked with `prefix` and the parameter's name. `has_plots`: each slider offers its failure rate.
  ParameterControls(LabDeskPtr lab, std::string prefix, bool has_plots = false)
      : lab_(std::move(lab)), prefix_(std::move(prefix)), has_plots_(has_plots) {}
  void draw(const Parameter& present, Ui& ui);

 private:
  /// In place of its slider.
  void draw_field(const Parameter& parameter, Ui& ui);
  void draw_plot(const Parameter& slider, float gutter, Ui& ui);

  LabDeskPtr lab_;
  std::string prefix_;
  bool has_plots_;
  std::uint64_t plots_seen_ = 0;
  float plot_high_ = 0;  // the most that this plot has needed so far
  struct Field {
    std::string name;
    std::array<char, 40> text{};
    bool has_had_focus = false;
  };
  std::optional<Field> field_;
  std::optional<Parameter> held_;  // the slider being dragged, with the value that may not have run yet
};

}  // namespace lockstep::viz
