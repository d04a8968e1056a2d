// The controls for what an exercise lets a student change, at the top of the editor.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "viz/panels/parameter_controls.hpp"

namespace lockstep::viz {

struct ExerciseControl {
  enum class Kind : std::uint8_t {
    parameter,  ///< a slider, a switch or a row of choices
    lock,       ///< opens the list of locks
    renewal,    ///< a switch
    script,     ///< opens the Lua panel
    text,       ///< a field for a value as a scenario file has it; the editor can make most of the longer ones too
  };
  Kind kind{};
  std::string pointer;
  std::string name;   ///< of its mark, after "lab/"
  std::string label;  ///< in plain words
  Parameter parameter{};
  bool is_long = false;  ///< of a text: a list or an object
};

/// One for each change of the answer, and for what else the exercise allows. A slider reaches beyond the answer.
std::vector<ExerciseControl> exercise_controls(const LabDesk& lab, const Scenario& shown);

/// Whether the answer changes this setting, or the exercise says that it may be changed.
bool is_offered_by(const ExerciseRules& rules, const std::string& pointer);

/// Except those for the lock, its script, fencing and renewal, which the editor always has.
void draw_exercise_controls(const Model& model, const LabDesk& lab, ParameterControls& controls, Ui& ui);

}  // namespace lockstep::viz
