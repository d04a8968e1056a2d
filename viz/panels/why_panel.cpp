// "Why?": the cause of any violation of the run, each step a place in the picture.
#include <fmt/format.h>

#include <cstdlib>

#include "sim/check/words.hpp"
#include "viz/shell/controls.hpp"
#include "viz/panels/lab_panels.hpp"
#include "lab/report/picture/timeline.hpp"

namespace lockstep::viz {
namespace {

class WhyPanel final : public Panel {
 public:
  explicit WhyPanel(StoryDeskPtr desk) : desk_(std::move(desk)) {}
  std::string_view name() const override { return "why"; }
  std::string_view title() const override { return "Why?"; }
  Dock dock() const override { return Dock::side; }
  std::string_view tab() const override { return "verdicts"; }
  bool tells_end() const override { return true; }
  bool is_visible(const Model& model) const override {
    return model.has_run() && !model.recording->run.violations.empty();
  }

  void pump(Model& model) override {
    if (std::exchange(selected_, model.selected) != model.selected && model.selected) explain_selection(model);
    if (!model.explained) return;
    desk_->pump(model);
    desk_->explain(model, *model.explained);
    if (std::exchange(model.explained_cause, desk_->cause()) != desk_->cause()) model.reveal_cause();
  }

  void add_actions(ActionList& list) override {
    const auto effect_of = [this](void (*act)(Model&, std::size_t index)) {
      return [this, act](Model& model, std::size_t number = 1) {
        if (is_visible(model)) act(model, number - 1);
        selected_ = model.selected;
      };
    };
    list.add(action::explain_next, effect_of([](Model& m, std::size_t) { explain(m, m.explained_violation() + 1); }));
    list.add(action::explain_previous, effect_of([](Model& m, std::size_t) { explain(m, m.explained_violation() - 1); }));
    list.add(action::explain_violation, effect_of([](Model& m, std::size_t violation) {
      if (violation >= m.recording->run.violations.size()) return;
      explain(m, violation);
      m.set_cursor_to_fact(m.recording->run.violations[violation].fact);
      m.select(m.cursor.fact);
      m.notice = plain_words(m, m.recording->run.violations[violation]);
    }));
    list.add(action::go_to_step, effect_of([](Model& m, std::size_t index) {
      if (index >= m.cause().steps.size()) return;
      const CauseStep& step = m.cause().steps[index];
      step.fact ? m.set_cursor_to_fact(*step.fact) : m.set_cursor(step.at);
      m.select(step.fact);
      if (const double at = m.axis.position(static_cast<double>(step.at.ns())); at < m.view.begin || at > m.view.end)
        m.view.reveal(m.axis, at);
      m.notice = fmt::format("{}. {}", index + 1, timed_text_of(step));
    }));
  }

  void draw(const Model& model, Ui& ui) override {
    const auto& violations = model.recording->run.violations;
    const std::size_t shown = model.explained_violation();
    const Violation& violation = violations[shown];
    ui.words(fmt::format("\u25B2 {}", plain_words(model, violation)), Face::text, ui.look.danger_text);
    if (violations.size() > 1) {
      if (button(ui, "why/previous", "\u2190", shown > 0)) ui.ask(action::explain_previous());
      ImGui::SameLine();
      if (button(ui, "why/next", "\u2192", shown + 1 < violations.size())) ui.ask(action::explain_next());
      ImGui::SameLine();
      ui.quiet(fmt::format("{} of {}", shown + 1, violations.size()));
    }
    ImGui::Dummy({1, ui.em(0.2F)});
        desk_->explain(model, shown);
    const Cause& cause = *desk_->cause();
    ui.words(cause.reason.empty() ? "These steps lead to it." : cause.reason);
    ui.mark("why/cause");
    for (std::size_t i = 0; i < cause.steps.size(); ++i) {
      const CauseStep& step = cause.steps[i];
      RowLook look;
      look.face = Face::small;
      look.is_current = step.at == model.cursor.at;
      look.colour = look.edge = colour_of_step(ui.look, step);
      if (row(ui, fmt::format("why/{}", i), fmt::format("{}  {}", time_words(model, step.at), step.text), look))
        ui.ask(action::select_event(step.fact.value_or(model.recording->fact_at(step.at))));
    }
    if (!cause.remark.empty()) ui.quiet(cause.remark);
}

 private:
  /// A real run has too few facts for a cause.
  static void explain(Model& model, std::size_t violation) {
    if (violation >= model.recording->run.violations.size() || model.is_read_only()) return;
    model.explained = violation == model.recording->headline ? std::nullopt : std::optional(violation);
    model.explained_cause = nullptr;
    if (!model.explained) model.reveal_cause();
  }

  /// An event that completes a violation, unless it is a step of the one that is explained.
  static void explain_selection(Model& model) {
    const std::vector<Violation>& all = model.recording->run.violations;
    const std::vector<CauseStep>& steps = model.cause().steps;
    const auto is_selected = [&model](const auto& one) { return one.fact == model.selected; };
    if (std::none_of(steps.begin(), steps.end(), is_selected))
      explain(model, static_cast<std::size_t>(std::find_if(all.begin(), all.end(), is_selected) - all.begin()));
  }

  StoryDeskPtr desk_;
  std::optional<std::size_t> selected_;
};

}  // namespace

std::unique_ptr<Panel> make_why_panel(StoryDeskPtr story) { return std::make_unique<WhyPanel>(std::move(story)); }

}  // namespace lockstep::viz
