// The laboratory: the scenario's numbers as sliders, its faults as a list, seeds, odds, undo, save.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <set>

#include "sim/analysis/index/wording.hpp"
#include "sim/report/plain_numbers.hpp"
#include "sim/scenario/variation.hpp"
#include "viz/lab/hand.hpp"
#include "viz/shell/controls.hpp"
#include "viz/panels/exercise_controls.hpp"
#include "viz/panels/lab_panels.hpp"

namespace lockstep::viz {
namespace {

class LabPanel final : public Panel {
 public:
  explicit LabPanel(LabDeskPtr lab) : lab_(std::move(lab)), controls_(lab_, "lab/", true) {}
  std::string_view name() const override { return "lab"; }
  std::string_view title() const override { return "Lab"; }
  Dock dock() const override { return Dock::lower_right; }
  bool tells_end() const override { return true; }
  bool is_busy() const override { return lab_->is_busy(); }
  void pump(Model& model) override { lab_->pump(model); }
  void add_actions(ActionList& list) override { add_lab_actions(list, lab_); }

  void draw(const Model& model, Ui& ui) override {
    if (!model.has_run() || !lab_->has_scenario()) return ui.quiet("Open a scenario to change its settings.");
    draw_verdict(model, ui);
    on_top_.clear();
    if (!lab_->diagnosis().explanation()) on_top_ = draw_exercise_controls(model, *lab_, controls_, ui);
    for (const std::string& sentence : lab_->goal()) ui.words(sentence, Face::small, ui.look.ink);
    draw_odds(model, ui);
    draw_thresholds(ui);
    draw_diagnosis(lab_->diagnosis(), ui);
    draw_buttons(ui);
    draw_seed(ui);
    draw_numbers(ui);
    draw_faults(ui);
  }

 private:
  void draw_verdict(const Model& model, Ui& ui) {
    // The words change with every run. While a slider is held they get no more room, so that it stays in the hand.
    const float top = ImGui::GetCursorPosY();
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    const bool keeps_height = ImGui::IsAnyItemActive() && verdict_high_ > 0;
    if (keeps_height)
      ImGui::PushClipRect(corner, {corner.x + ImGui::GetWindowWidth(), corner.y + verdict_high_}, true);
    const std::optional<Judgement> judgement = lab_->judgement(model);
    const bool offers_goal = lab_->rules().is_set && !lab_->diagnosis().explanation() &&
                             (lab_->shows_goal() || !judgement || !judgement->is_good());
    if (!judgement || (!lab_->rules().task.empty() && !lab_->diagnosis().explanation())) ui.words(lab_->task());
    if (judgement)
      ui.words(judgement->sentence, Face::strong,
               lab_->is_grading() ? ui.look.ink : judgement->is_good() ? ui.look.good : ui.look.danger_text);
    ui.mark("lab/verdict");
    if (!lab_->problems().empty()) {
      ui.words("This cannot be run:", Face::text, ui.look.danger_text);
      ui.words(lab_->problems(), Face::mono, ui.look.danger_text);
      ui.mark("lab/problems");
    } else if (lab_->is_running()) {
      ui.quiet("running\u2026");
    } else {
      if (lab_->is_grading() && lab_->rules().is_set)
        ui.quiet("grading\u2026");
      else if (!lab_->turn().empty() && !offers_goal && model.shows_more)
        ui.words(lab_->turn(), Face::small, ui.look.quiet);
      ui.mark("lab/difference");
    }
    if (offers_goal) draw_goal_buttons(ui);
    if (keeps_height)
      ImGui::PopClipRect();
    else
      verdict_high_ = std::max({verdict_high_, ImGui::GetCursorPosY() - top, ui.em(7)});
    ImGui::SetCursorPosY(top + verdict_high_);
    ImGui::Dummy({1, ui.em(0.1F)});
  }

  void draw_goal_buttons(Ui& ui) {
    if (chip(ui, "lab/goal", "What is graded", lab_->shows_goal())) ui.ask("lab.goal");
    if (lab_->has_counterexample()) {
      beside(ui, "Show the failing run");
      if (button(ui, "lab/counterexample", "Show the failing run", true, "Undo leads back")) ui.ask("lab.find-failure");
    }
  }

  void draw_buttons(Ui& ui) {
    const Branches& branches = lab_->branches();
    if (button(ui, "lab/undo", "Undo", branches.can_undo(), "Ctrl+Z")) ui.ask("lab.undo");
    ImGui::SameLine();
    if (button(ui, "lab/redo", "Redo", branches.can_redo(), "Ctrl+Y")) ui.ask("lab.redo");
    beside(ui, "Reset");
    if (button(ui, "lab/reset", "Reset", branches.current() != 0, "Restore the original scenario"))
      ui.ask("lab.reset");
    beside(ui, "Save scenario");
    if (button(ui, "lab/save", "Save scenario", true, "A scenario file that lockstep run accepts (Ctrl+S)"))
      ui.ask("lab.save");
    beside(ui, "Save view");
    if (button(ui, "lab/save-view", "Save view", true, "A small file that opens exactly what you see (Ctrl+Shift+S)"))
      ui.ask("view.save");
    beside(ui, "Page");
    if (button(ui, "lab/save-page", "Page", true, "Save as a web page: timeline, narration and verdicts"))
      ui.ask("page.save");
  }

  void draw_seed(Ui& ui) {
    ui.heading("Seed");
    if (button(ui, "lab/seed-previous", "\u2190", lab_->seed() > 0, "The previous seed (Ctrl+[)"))
      ui.ask("lab.seed-previous");
    ImGui::SameLine();
    ui.words(fmt::format("{}", lab_->seed()), Face::mono, ui.look.ink);
    ui.mark("lab/seed");
    ImGui::SameLine();
    if (button(ui, "lab/seed-next", "\u2192", true, "The next seed (Ctrl+])")) ui.ask("lab.seed-next");
    beside(ui, "Next failing");
    if (button(ui, "lab/seed-violating", "Next failing", true,
               "Find the next seed with a violation"))
      ui.ask("lab.seed-violating");
    if (const auto& search = lab_->seed_search(); search && (!search->is_finished || !search->found))
      ui.quiet(search->is_finished ? fmt::format("No violation in the next {} seeds.", search->tried)
                                   : fmt::format("{} seeds tried\u2026", search->tried));
  }

  void draw_odds(const Model& model, Ui& ui) {
    const float top = ImGui::GetCursorPosY();
    draw_many_runs(model, ui);
    // As for the verdict: they begin anew with every change, and what stands below does not move.
    const float high = ImGui::GetCursorPosY() - top;
    odds_high_ = lab_->wants_odds() ? std::max(odds_high_, high) : high;
    ImGui::Dummy({1, odds_high_ - high + ui.em(0.2F)});
  }

  void draw_many_runs(const Model& model, Ui& ui) {
    if (chip(ui, "lab/odds", "Many runs", lab_->wants_odds(),
             "Run many seeds to estimate the violation probability"))
      ui.ask("lab.odds");
    draw_diagnosis_buttons(lab_->diagnosis(), !model.whole_run()->run.violations.empty(), ui);
    if (!lab_->wants_odds()) return;
    const auto& odds = lab_->odds();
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
      std::string name(name_of(static_cast<Check>(check)));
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

  static std::string_view name_of(Check check) { return lockstep::name_of(check); }

  /// The sliders that have a threshold move to the top, next to the remedies.
  void draw_thresholds(Ui& ui) {
    if (!lab_->diagnosis().explanation()) return;
    for (const Threshold& threshold : lab_->diagnosis().explanation()->thresholds) {
      const auto& all = lab_->parameters();
      const auto found =
          std::find_if(all.begin(), all.end(), [&](const Parameter& one) { return one.pointer == threshold.pointer; });
      const std::string text = fmt::format("If {} in this schedule: {}{}.", threshold_text(threshold),
                                           title_of(threshold.passing.effect), threshold.exception ? " (not monotonic)" : "");
      if (found == all.end() || threshold.exception || threshold.passing.effect != Effect::no_violation) ui.quiet(text);
      const std::optional<WorstCase>& worst = threshold.any_timing;
      if (worst && (found == all.end() || !worst->safe)) ui.quiet(worst_case_text(threshold) + ".");
      if (found == all.end()) continue;
      Parameter parameter = *found;
      parameter.label = threshold.subject;
      parameter.help = worst ? fmt::format("{} {}.", text, worst_case_text(threshold)) : text;
      controls_.draw(parameter, ui);
      on_top_.insert(parameter.pointer);
    }
    if (!on_top_.empty()) ui.quiet("Green: no failure found at other timings. Grey: the threshold in this schedule only.");
  }

  void draw_numbers(Ui& ui) {
    std::string group;
    for (const Parameter& parameter : lab_->parameters()) {
      if (on_top_.contains(parameter.pointer)) continue;
      if (parameter.group != group) {
        group = parameter.group;
        ui.heading(group);
      }
      controls_.draw(parameter, ui);
    }
  }

  void draw_faults(Ui& ui) {
    const Json& json = lab_->branches().json();
    ui.heading("Faults");
    if (!json.contains("faults") || json["faults"].empty()) {
      ui.quiet("None. Right-click the timeline to inject one.");
      return;
    }
    for (std::size_t i = 0; i < json["faults"].size(); ++i) {
      ImGui::PushID(static_cast<int>(i));
      if (button(ui, fmt::format("lab/remove-fault/{}", i), "\u00D7", true, "Remove this fault"))
        ui.ask("fault.remove", std::to_string(i));
      ImGui::SameLine();
      ui.words(fmt::format("{}. {}", i + 1, describe_fault(json["faults"][i])), Face::small, ui.look.fault);
      ImGui::PopID();
    }
  }

  LabDeskPtr lab_;
  ParameterControls controls_;
  std::set<std::string> on_top_;  // the pointers of the controls that stand at the top
  float verdict_high_ = 0, odds_high_ = 0;  // the most that these have needed so far
};

}  // namespace

std::unique_ptr<Panel> make_lab_panel(LabDeskPtr lab) { return std::make_unique<LabPanel>(std::move(lab)); }

}  // namespace lockstep::viz
