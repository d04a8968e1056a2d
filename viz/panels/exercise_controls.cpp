#include "viz/panels/exercise_controls.hpp"

#include <algorithm>
#include <array>

#include "algorithms/registry.hpp"
#include "lab/input/units.hpp"
#include "lab/teach/grade/plain_words.hpp"
#include "viz/editor/lock_edits.hpp"
#include "viz/shell/controls.hpp"

namespace lockstep::viz {
namespace {

using ControlKind = ExerciseControl::Kind;

/// Nothing: the parameter cannot take the answer's value.
std::optional<Parameter> reaching(Parameter parameter, const Json& answer) {
  if (answer.is_null() || (parameter.kind == ParameterKind::flag && answer.is_boolean())) return parameter;
  const std::string word = answer.is_string() ? answer.get<std::string>() : "";
  if (parameter.kind == ParameterKind::word)
    return std::count(parameter.words.begin(), parameter.words.end(), word) > 0 ? std::optional(parameter)
                                                                                : std::nullopt;
  const std::optional<Duration> length = parse_duration(word).value;
  if (parameter.kind == ParameterKind::duration ? !length : !answer.is_number()) return std::nullopt;
  const double value = length ? static_cast<double>(length->count()) : answer.get<double>();
  if (value > parameter.high) parameter.high = 3 * value;
  if (value < parameter.low) parameter.low = value < 0 ? 3 * value : value / 3;
  parameter.is_logarithmic = parameter.is_logarithmic && parameter.low > 0;
  return parameter;
}

class ControlList {
 public:
  ControlList(const LabDesk& lab, const Scenario& shown) : lab_(lab), shown_(shown) {}

  /// `answer`: null if the answer leaves this setting alone.
  void add(const std::string& pointer, const Json& answer) {
    const Algorithm* row = find_algorithm(shown_.algorithm.name);
    const bool is_lock = pointer == "/algorithm/name" || pointer == "/algorithm";
    const bool is_lacking = pointer.starts_with("/algorithm/") && !pointer.starts_with("/algorithm/place") &&
                            !row->uses(Json::json_pointer(pointer.substr(0, pointer.find('/', 11))).back());
    if (is_lock) {
      add_control({ControlKind::lock, "/algorithm/name"});
      if (answer.is_object()) add_control({.kind = ControlKind::text, .pointer = pointer, .is_long = true});
    } else if (pointer == "/algorithm/lua") {
      add_control({ControlKind::script, pointer});
    } else if (pointer == "/algorithm/extension" && !is_lacking) {
      add_control({ControlKind::renewal, pointer});
      add_parameter("/algorithm/extension/every", Json());
    } else if (!is_lacking && !add_parameter(pointer, answer)) {
      add_field(pointer, answer);
    }
  }

  std::vector<ExerciseControl> take() { return std::move(controls_); }

 private:
  void add_control(ExerciseControl control) {
    if (std::any_of(controls_.begin(), controls_.end(),
                    [&control](const ExerciseControl& one) { return one.pointer == control.pointer; }))
      return;
    control.name = control.pointer.substr(1);
    std::replace(control.name.begin(), control.name.end(), '/', '.');
    control.label = grading::plain_setting(control.pointer, shown_);
    for (const std::string_view lead : {"the ", "whether "})
      if (control.label.starts_with(lead)) control.label.erase(0, lead.size());
    // These two come together, and so fit on one line.
    if (control.pointer == "/algorithm/fencing") control.label = "issue fencing tokens";
    if (control.pointer == "/storage/checks_fencing_token") control.label = "store checks tokens";
    control.parameter.pointer = control.pointer;
    control.parameter.name = control.name;
    control.parameter.label = control.label;
    controls_.push_back(std::move(control));
  }

  bool add_parameter(const std::string& pointer, const Json& answer) {
    for (const Parameter& known : lab_.parameters())
      if (std::optional<Parameter> parameter = known.pointer == pointer ? reaching(known, answer) : std::nullopt) {
        add_control({.kind = ControlKind::parameter, .pointer = pointer, .parameter = std::move(*parameter)});
        return true;
      }
    return false;
  }

  /// For a setting without a slider, such as one that the scenario leaves to its default.
  void add_field(const std::string& pointer, const Json& answer) {
    const Json::json_pointer at(pointer);
    const Json& scenario = lab_.branches().json();
    const Json present = scenario.contains(at) ? scenario[at] : Json();
    if (answer.is_null() && present.is_null()) return;
    if (!answer.is_boolean())
      return add_control({.kind = ControlKind::text,
                          .pointer = pointer,
                          .is_long = (answer.is_null() ? present : answer).is_structured()});
    const bool is_on = present.is_boolean() ? present.get<bool>() : !answer.get<bool>();
    add_control({.kind = ControlKind::parameter,
                 .pointer = pointer,
                 .parameter = {.kind = ParameterKind::flag, .value = is_on ? 1.0 : 0.0}});
  }

  const LabDesk& lab_;
  const Scenario& shown_;
  std::vector<ExerciseControl> controls_;
};

void draw_text_field(const ExerciseControl& control, const Json& scenario, Ui& ui) {
  const Json::json_pointer at(control.pointer);
  const Json present = scenario.contains(at) ? scenario[at] : Json();
  const std::string shown = present.is_null() ? "" : present.is_string() ? present.get<std::string>() : present.dump();
  std::array<char, 4096> text{};
  if (control.is_long) shown.copy(text.data(), text.size() - 1);  // to be edited rather than replaced
  if (control.is_long) ui.quiet(control.label + ", as in a scenario file");
  ImGui::SetNextItemWidth(control.is_long ? -1 : ui.em(6));
  ui.focus().begin_field("lab/" + control.name);
  if (ImGui::InputTextWithHint(("##" + control.name).c_str(), shown.empty() ? "not set" : shown.c_str(), text.data(),
                               text.size(), ImGuiInputTextFlags_EnterReturnsTrue))
    ui.ask(typed(action::set_setting, control.pointer + '=' + text.data()));
  ui.marks.mark_field("lab/" + control.name, control.label);
  explain_item(ui, "Type a new value and press Enter");
  if (control.is_long) return;
  ImGui::SameLine();
  ui.quiet(control.label);
}

}  // namespace

std::vector<ExerciseControl> exercise_controls(const LabDesk& lab, const Scenario& shown) {
  ControlList list(lab, shown);
  for (const Change& change : lab.rules().answer) list.add(change.pointer, change.value);
  const auto is_answered_below = [&lab](const std::string& pointer) {
    const std::vector<Change>& answer = lab.rules().answer;
    return std::any_of(answer.begin(), answer.end(),
                       [&pointer](const Change& change) { return change.pointer.starts_with(pointer + '/'); });
  };
  for (const std::string& pointer : lab.rules().may_change)
    if (!is_answered_below(pointer)) list.add(pointer, Json());
  return list.take();
}

bool is_offered_by(const ExerciseRules& rules, const std::string& pointer) {
  const auto covers = [&pointer](const std::string& one) { return (pointer + '/').starts_with(one + '/'); };
  return std::any_of(rules.may_change.begin(), rules.may_change.end(), covers) ||
         std::any_of(rules.answer.begin(), rules.answer.end(), [&](const Change& one) { return covers(one.pointer); });
}

void draw_exercise_controls(const Model& model, const LabDesk& lab, ParameterControls& controls, Ui& ui) {
  bool follows_switch = false;
  const Scenario& shown = model.recording->scenario;
  const bool chooses_fencing = can_switch_fencing(shown) && is_offered_by(lab.rules(), "/storage/checks_fencing_token");
  for (const ExerciseControl& control : exercise_controls(lab, shown)) {
    if (chooses_fencing &&
        (control.pointer == "/algorithm/fencing" || control.pointer == "/storage/checks_fencing_token"))
      continue;
    const bool is_switch = control.kind == ControlKind::parameter && control.parameter.kind == ParameterKind::flag;
    if (std::exchange(follows_switch, is_switch) && is_switch) beside(ui, "\u2713 " + control.label);
    if (control.kind == ControlKind::parameter) controls.draw(control.parameter, ui);
    if (control.kind == ControlKind::text && controls.claim(control.pointer))
      draw_text_field(control, lab.branches().json(), ui);
  }
}

}  // namespace lockstep::viz
