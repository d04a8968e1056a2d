#include "viz/panels/parameter_controls.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "sim/study/variation.hpp"
#include "viz/panels/controls.hpp"

namespace lockstep::viz {
namespace {

double position_of(const Parameter& parameter, double value) {
  if (parameter.high <= parameter.low) return 0;
  if (parameter.is_logarithmic)
    return std::log(std::max(value, parameter.low) / parameter.low) / std::log(parameter.high / parameter.low);
  return (value - parameter.low) / (parameter.high - parameter.low);
}

double value_at(const Parameter& parameter, double position) {
  if (parameter.is_logarithmic) return parameter.low * std::pow(parameter.high / parameter.low, position);
  return parameter.low + position * (parameter.high - parameter.low);
}

}  // namespace

void ParameterControls::draw(const Parameter& present, Ui& ui) {
  // A range may follow the value, so a slider in the hand keeps the range with which it was taken.
  const bool is_held = held_ && held_->name == present.name;
  const Parameter parameter = is_held ? *held_ : present;
  const std::string name = prefix_ + parameter.name;
  const bool edited = lab_->is_edited(parameter);
  const auto change = [&](double value) { return text_of(Change{parameter.pointer, json_value(parameter, value)}); };
  if (parameter.kind == ParameterKind::flag) {
    if (chip(ui, name, parameter.label, parameter.value >= 0.5, parameter.help))
      ui.ask("lab.set", change(parameter.value >= 0.5 ? 0 : 1));
    return;
  }
  if (parameter.kind == ParameterKind::word) {
    const auto now = static_cast<std::size_t>(std::max(parameter.value, 0.0));
    ui.quiet(parameter.label);
    for (std::size_t i = 0; i < parameter.words.size(); ++i) {
      if (i > 0) beside(ui, "\u2713 " + parameter.words[i]);
      if (chip(ui, fmt::format("{}/{}", name, parameter.words[i]), parameter.words[i], i == now, parameter.help) &&
          i != now)
        ui.ask("lab.set", change(static_cast<double>(i)));
    }
    return;
  }
  const double shown = parameter.value;
  const Slid slid = slider(ui, name, parameter.label, value_text(parameter, shown), position_of(parameter, shown),
                           edited || is_held, parameter.help);
  if (const Threshold* threshold = lab_->diagnosis().threshold(parameter.pointer, lab_->branches().json())) {
    const bool above = threshold->passes > threshold->fails;
    const auto position = [&](std::int64_t at) { return position_of(parameter, number_of(threshold->quantity, at)); };
    // People copy the number that they see, so only the one that holds for any timing is written.
    mark_threshold(ui, name + "/threshold", position(threshold->passes), above, "", false);
    if (const std::optional<std::int64_t> safe = threshold->any_timing.value_or(WorstCase()).safe)
      mark_threshold(ui, name + "/safe", position(*safe), above,
                     (above ? "safe from " : "safe up to ") + amount_text(threshold->quantity, *safe), true);
  }
  if (slid.changed) {
    const double value = value_at(parameter, slid.position);
    const std::string next = change(value), before = change(shown);
    held_ = parameter;
    held_->value = value;
    if (next != before) ui.ask("lab.drag", next);
  }
  if (slid.released && is_held) {
    held_.reset();
    ui.ask("lab.end-drag");
  }
}

}  // namespace lockstep::viz
