// What the checks say about the run, worst first; a click leads to the evidence.
#include <fmt/format.h>

#include "lab/analysis/index/wording.hpp"
#include "viz/shell/controls.hpp"
#include "viz/shell/file_verdict.hpp"
#include "viz/shell/panels.hpp"

namespace lockstep::viz {
namespace {

constexpr std::size_t shown_max = 200;

class VerdictsPanel final : public Panel {
 public:
  std::string_view name() const override { return "verdicts"; }
  std::string_view title() const override { return "Verdicts"; }
  Dock dock() const override { return Dock::side; }
  bool is_advanced() const override { return true; }
  bool reads_trace_only() const override { return true; }
  bool tells_end() const override { return true; }

  void draw(const Model& model, Ui& ui) override {
    if (!model.has_run()) return ui.quiet("Nothing has been run yet.");
    if (!model.edited.problem.empty()) return ui.words("This version cannot be run.", Face::strong, ui.look.danger_text);
    const Run& run = model.recording->run;
    const analysis::Verdict& verdict = model.recording->verdict;
    if (const FileVerdict of_file = file_verdict(model); !of_file.label.empty()) {
      ui.words(of_file.label + '.', Face::strong, of_file.details.empty() ? ui.look.ink : ui.look.danger_text);
      if (!of_file.details.empty()) ui.words(of_file.details, Face::small, ui.look.ink);
    }
    if (verdict.passed()) ui.words(verdict.conclusion, Face::strong, model.recording->is_clean() ? ui.look.good : ui.look.ink);
    for (const std::string& warning : model.recording->warnings()) ui.words(warning, Face::small, ui.look.ink);
    if (run.reported_failure) ui.words(verdict.conclusion + '\n' + run.reported_failure->traceback, Face::small, ui.look.danger_text);
    for (std::size_t i = 0; i < std::min(run.violations.size(), shown_max); ++i) draw_one(model, i, ui);
    if (run.violations.size() > shown_max) ui.quiet(fmt::format("and {} more", run.violations.size() - shown_max));
    if (const std::string idle = verdict.not_exercised_text(); !idle.empty()) ui.quiet("Not exercised: " + idle + ".");
    if (button(ui, "verdicts/copy", "Copy")) ui.ask(action::copy_text(CopiedText::verdict));
    if (!run.trace.is_repeatable()) return;
    ui.heading("This run");
    ui.quiet(fmt::format("seed {}, digest {}", run.seed, to_hex(run.trace.digest())));
    ui.quiet(fmt::format("{} trace events, {} messages, {} s", run.trace.facts().size(), run.counters.messages,
                         exports::seconds(run.trace.end().ns(), 3)));
  }

 private:
  static void draw_one(const Model& model, std::size_t number, Ui& ui) {
    const Violation& violation = model.recording->run.violations[number];
    ImGui::PushID(static_cast<int>(number));
    const ImVec2 start = ImGui::GetCursorScreenPos();
    ui.words(fmt::format("\u25B2 {}", lockstep::title_of(violation.check)), Face::strong, ui.look.danger_text);
    ui.words(plain_words(model, violation), Face::small, ui.look.ink);
    const ImVec2 end = ImGui::GetCursorScreenPos();
    const float wide = ImGui::GetContentRegionAvail().x;
    ImGui::SetCursorScreenPos(start);
    if (invisible_button(ui, fmt::format("verdicts/{}", number), plain_words(model, violation), {wide, end.y - start.y}))
      ui.ask(action::select_event(violation.fact));
    if (ImGui::IsItemHovered())
      ImGui::GetWindowDrawList()->AddRectFilled({start.x - ui.em(0.4F), start.y}, {start.x + wide, end.y - ui.em(0.2F)},
                                                packed(ui.look.ink.faded(0.06)), ui.em(0.25F));
    compat::extend_content_to({end.x, end.y + ui.em(0.3F)});
    ImGui::PopID();
  }
};

}  // namespace

std::unique_ptr<Panel> make_verdicts_panel() { return std::make_unique<VerdictsPanel>(); }

}  // namespace lockstep::viz
