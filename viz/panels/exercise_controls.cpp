#include "viz/panels/exercise_controls.hpp"

#include <algorithm>
#include <array>
#include <vector>

#include "sim/study/variation.hpp"
#include "viz/panels/controls.hpp"

namespace lockstep::viz {
namespace {

std::vector<Change> changes_of_answer(const std::string& answer) {
  constexpr std::size_t most = 3;
  std::vector<Change> changes;
  for (std::size_t begin = answer.find('/'); begin != std::string::npos && changes.size() < most;) {
    const std::size_t end = answer.find(';', begin);
    if (const ParsedChange parsed = parse_change(answer.substr(begin, end - begin)); parsed.change)
      changes.push_back(*parsed.change);
    begin = answer.find('/', end);
  }
  return changes;
}

/// For a setting without a slider, such as one that the scenario leaves to its default.
void draw_value_field(const Change& change, const Json& scenario, Ui& ui) {
  const Json::json_pointer at(change.pointer);
  const Json present = scenario.contains(at) ? scenario[at] : Json();
  std::string name = change.pointer.substr(1);
  std::replace(name.begin(), name.end(), '/', '.');
  if (change.value.is_boolean()) {
    const bool is_on = present.is_boolean() ? present.get<bool>() : !change.value.get<bool>();
    if (chip(ui, "lab/" + name, name, is_on)) ui.ask("lab.set", change.pointer + (is_on ? "=false" : "=true"));
    return;
  }
  std::array<char, 512> text{};
  std::string hint = present.is_string() ? present.get<std::string>() : present.dump();
  if (present.is_null()) hint = "value";
  ImGui::SetNextItemWidth(ui.em(6));
  if (ImGui::InputTextWithHint(("##" + name).c_str(), hint.c_str(), text.data(), text.size(),
                               ImGuiInputTextFlags_EnterReturnsTrue))
    ui.ask("lab.set", change.pointer + '=' + text.data());
  ui.mark("lab/" + name);
  explain_item(ui, "Type a new value and press Enter");
  ImGui::SameLine();
  ui.quiet(name);
}

}  // namespace

std::set<std::string> draw_exercise_controls(const Model& model, const LabDesk& lab, ParameterControls& controls,
                                             Ui& ui) {
  std::set<std::string> drawn;
  bool follows_flag = false;
  const auto draw_parameter = [&](const std::string& pointer) {
    const std::vector<Parameter>& all = lab.parameters();
    const auto found =
        std::find_if(all.begin(), all.end(), [&](const Parameter& one) { return one.pointer == pointer; });
    if (found == all.end()) return false;
    if (!drawn.insert(pointer).second) return true;
    Parameter parameter = *found;
    const bool is_flag = parameter.kind == ParameterKind::flag;
    if (parameter.group != "Algorithm" && !is_flag) parameter.label = parameter.group + ": " + parameter.label;
    if (std::exchange(follows_flag, is_flag) && is_flag) beside(ui, "\u2713 " + parameter.label);
    controls.draw(parameter, ui);
    return true;
  };
  bool needs_editor = false;
  for (const Change& change : changes_of_answer(model.recording->scenario.answer)) {
    if (draw_parameter(change.pointer)) continue;
    follows_flag = false;
    if (change.pointer == "/algorithm/name") {
      if (button(ui, "lab/algorithm.name", "Choose another lock")) ui.ask("lock.choose");
    } else if (change.value.is_structured()) {
      needs_editor = true;
    } else {
      draw_value_field(change, lab.branches().json(), ui);
    }
  }
  if (needs_editor && !model.is_editing && button(ui, "lab/edit", "Open the editor", true, "E"))
    ui.ask("editor.toggle");
  draw_parameter("/algorithm/ttl");
  return drawn;
}

}  // namespace lockstep::viz
