#include "viz/panels/lab_diagnosis.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "sim/report/plain_numbers.hpp"
#include "viz/shell/controls.hpp"

namespace lockstep::viz {
namespace {

void draw_remedies(const Explanation& explanation, Ui& ui) {
  if (explanation.remedies.empty()) ui.quiet("No known remedy fits this failure.");
  for (std::size_t i = 0; i < explanation.remedies.size(); ++i) {
    const Experiment& remedy = explanation.remedies[i];
    if (i == 0 || remedy.effect != explanation.remedies[i - 1].effect)
      ui.words(fmt::format("{}:", title_of(remedy.effect)), Face::small,
               helps(remedy.effect) ? ui.look.good : ui.look.quiet);
    else
      beside(ui, remedy.what);
    if (button(ui, fmt::format("lab/remedy/{}", i), remedy.what, true,
               command_of(remedy, "Run the explained scenario")))
      ui.ask("lab.remedy", std::to_string(i));
  }
}

void draw_thresholds(const LabDesk& lab, const Explanation& explanation, ParameterControls& controls, Ui& ui) {
  bool has_slider = false;
  for (const Threshold& threshold : explanation.thresholds) {
    const auto& all = lab.parameters();
    const auto found =
        std::find_if(all.begin(), all.end(), [&](const Parameter& one) { return one.pointer == threshold.pointer; });
    const std::string text =
        fmt::format("If {} in this schedule: {}{}.", threshold_text(threshold), title_of(threshold.passing.effect),
                    threshold.exception ? " (not monotonic)" : "");
    if (found == all.end() || threshold.exception || threshold.passing.effect != Effect::no_violation) ui.quiet(text);
    const std::optional<WorstCase>& worst = threshold.any_timing;
    if (worst && (found == all.end() || !worst->safe)) ui.quiet(worst_case_text(threshold) + ".");
    if (found == all.end()) continue;
    Parameter parameter = *found;
    parameter.label = threshold.subject;
    parameter.help = worst ? fmt::format("{} {}.", text, worst_case_text(threshold)) : text;
    controls.draw(parameter, ui);
    has_slider = true;
  }
  if (has_slider) ui.quiet("Green: no failure found at other timings. Grey: the threshold in this schedule only.");
}

}  // namespace

void draw_diagnosis_buttons(const LabDesk& lab, bool has_violation, Ui& ui) {
  const auto offer = [&](const std::string& name, const std::string& label, std::string_view hint) {
    if (button(ui, "lab/" + name, label, true, hint)) ui.ask("lab." + name);
    ImGui::SameLine();
  };
  if (lab.diagnosis().is_busy()) {
    offer("cancel", "Cancel", "Esc");
  } else if (has_violation) {
    offer("explain", "Explain", "Mark thresholds on the sliders, and try remedies");
    offer("shrink", "Shrink", "Remove everything that the cause does not need");
  } else {
    offer("find-failure", "Find a failure", "Search for the fewest faults that break this lock");
  }
  if (chip(ui, "lab/odds", "Many runs", lab.wants_odds(), "Run many seeds to estimate the violation probability"))
    ui.ask("lab.odds");
}

void draw_odds(const LabDesk& lab, Ui& ui) {
  if (!lab.wants_odds()) return;
  const auto& odds = lab.odds();
  if (!odds) return ui.quiet("running\u2026");
  // The estimate as a bar with its interval.
  const ImVec2 start = ImGui::GetCursorScreenPos();
  const float wide = std::max(ui.em(4), ImGui::GetContentRegionAvail().x - ui.em(0.5F));
  const float high = ui.em(0.7F);
  ImDrawList& list = *ImGui::GetWindowDrawList();
  const auto x = [&](double share) { return start.x + static_cast<float>(std::clamp(share, 0.0, 1.0)) * wide; };
  const Interval interval = odds->interval[check_count];
  list.AddRectFilled(start, {start.x + wide, start.y + high}, packed(mixed(ui.look.panel, ui.look.ink, 0.12)),
                     ui.em(0.15F));
  list.AddRectFilled({x(interval.low), start.y}, {std::max(x(interval.high), x(interval.low) + 1), start.y + high},
                     packed(ui.look.danger.faded(0.35)), ui.em(0.1F));
  list.AddRectFilled({x(odds->share(check_count)) - ui.em(0.08F), start.y - ui.em(0.1F)},
                     {x(odds->share(check_count)) + ui.em(0.08F), start.y + high + ui.em(0.1F)},
                     packed(ui.look.danger));
  ImGui::InvisibleButton("bar", {wide, high + ui.em(0.2F)});
  ui.mark("lab/odds-bar");
  explain_item(ui, "The share of runs with a violation, and its 95 % confidence interval.");
  ui.words("fails in " + odds->words(check_count), Face::small, ui.look.ink);
  ui.mark("lab/odds-words");
  for (std::size_t check = 0; check < check_count; ++check) {
    if (odds->hits[check] == 0) continue;
    std::string name(lockstep::name_of(static_cast<Check>(check)));
    std::replace(name.begin(), name.end(), '_', ' ');
    ui.quiet(fmt::format("{}: {}", name, percent(odds->share(check))));
  }
  for (std::size_t i = 0; i < odds->examples.size() && i < 3; ++i) {
    if (i == 0) ui.quiet("Failing runs:");
    ImGui::SameLine();
    const std::string label = fmt::format("{}", i + 1);
    if (button(ui, fmt::format("lab/example/{}", i), label, true, fmt::format("seed {}", odds->examples[i])))
      ui.ask("lab.seed", std::to_string(odds->examples[i]));
  }
}

void draw_diagnosis(const LabDesk& lab, ParameterControls& controls, Ui& ui) {
  const Diagnosis& diagnosis = lab.diagnosis();
  if (const std::optional<Explanation>& explanation = diagnosis.explanation())
    draw_thresholds(lab, *explanation, controls, ui);
  if (!diagnosis.status().empty()) ui.quiet(diagnosis.status());
  if (diagnosis.shrunk() && button(ui, "lab/take-shrunk", "Show the shrunk scenario")) ui.ask("lab.take-shrunk");
  if (!diagnosis.explanation()) return;
  if (const std::string verdict = diagnosis.verdict(); !verdict.empty()) ui.quiet(verdict);
  draw_remedies(*diagnosis.explanation(), ui);
  ui.quiet(
      diagnosis.explanation()->timing.empty()
          ? "These hold for the explained schedule. After a remedy, Find a failure tries others."
          : "These were searched at other timings, with faults as long as these. Find a failure tries longer ones.");
}

}  // namespace lockstep::viz
