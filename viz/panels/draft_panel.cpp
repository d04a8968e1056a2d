// Unsaved edits are never lost: when something else is opened, they are set aside, and a bar offers them back.
#include <utility>

#include "sim/scenario/link/link.hpp"
#include "viz/panels/lab_panels.hpp"
#include "viz/shell/controls.hpp"

namespace lockstep::viz {
namespace {

class DraftPanel final : public Panel {
 public:
  explicit DraftPanel(LabDeskPtr lab) : lab_(std::move(lab)) {}
  std::string_view name() const override { return "draft"; }
  std::string_view title() const override { return "Earlier edits"; }
  Dock dock() const override { return Dock::over; }
  bool is_visible(const Model& model) const override {
    return !model.earlier_drafts.empty() && model.edits.empty() && !model.is_visiting;
  }

  void add_actions(ActionList& list) override {
    list.add({"draft.restore",
              "Restore the unsaved edits of an earlier scenario",
              {},
              "",
              [](Model& model, const std::string&) { restore(model); },
              ""});
    list.add({"draft.discard",
              "Discard the unsaved edits of an earlier scenario",
              {},
              "",
              [](Model& model, const std::string&) {
                if (!model.earlier_drafts.empty()) model.earlier_drafts.pop_back();
              },
              ""});
  }

  void pump(Model& model) override {
    if (!lab_->has_scenario() || !model.has_run()) return;
    if (!model.has_unsaved_edits) {
      model.draft.clear();
    } else if (model.draft.empty() || lab_->branches().json() != drafted_) {
      drafted_ = lab_->branches().json();
      model.draft = draft_of(model, *lab_);
    }
  }

  void draw(const Model& model, Ui& ui) override {
    if (offered_ != model.earlier_drafts.back()) {
      offered_ = model.earlier_drafts.back();
      label_ = label_for(offered_);
    }
    const ImVec2 screen = ImGui::GetIO().DisplaySize;
    if (const Control* title = ui.marks.find("start/title"))
      ImGui::SetNextWindowPos({screen.x - ui.em(0.7F), title->area.top}, ImGuiCond_Always, {1, 0});
    else
      ImGui::SetNextWindowPos({ui.em(0.7F), screen.y - ui.em(2)}, ImGuiCond_Always, {0, 1});
    ImGui::PushStyleColor(ImGuiCol_WindowBg, vec(mixed(ui.look.raised, ui.look.accent, 0.2)));
    ImGui::Begin("##draft", nullptr,
                 ImGuiWindowFlags_NoDecoration | ImGuiWindowFlags_NoMove | ImGuiWindowFlags_NoSavedSettings |
                     ImGuiWindowFlags_AlwaysAutoResize | ImGuiWindowFlags_NoNav | ImGuiWindowFlags_NoFocusOnAppearing);
    if (button(ui, "draft/restore", cut_to(ui.metrics, Face::text, label_, screen.x - ui.em(11))))
      ui.ask("draft.restore");
    ImGui::SameLine();
    if (button(ui, "draft/discard", "Discard them")) ui.ask("draft.discard");
    ImGui::End();
    ImGui::PopStyleColor();
  }

 private:
  static std::string label_for(const std::string& draft) {
    const Json view =
        draft.starts_with('{') ? Json::parse(draft, nullptr, false) : decode_link(draft).view.value_or(Json());
    const bool has_name = view.contains("name") && view["name"].is_string();
    return has_name ? "Restore your edits of " + view["name"].get<std::string>() : "Restore your earlier edits";
  }

  static void restore(Model& model) {
    if (model.earlier_drafts.empty()) {
      model.notice = "there are no earlier edits";
      return;
    }
    model.stop_presenting();
    model.is_editing = true;
    model.wishes.push_back({Wish::Action::open, model.earlier_drafts.back(), ""});
    // The present edits go to the far end, so that repeated restores reach them all.
    model.earlier_drafts.pop_back();
    if (!model.draft.empty()) model.earlier_drafts.push_front(model.draft);
  }

  LabDeskPtr lab_;
  Json drafted_;
  std::string offered_, label_;
};

}  // namespace

std::unique_ptr<Panel> make_draft_panel(LabDeskPtr lab) { return std::make_unique<DraftPanel>(std::move(lab)); }

}  // namespace lockstep::viz
