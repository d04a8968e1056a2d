// Recent work. Unsaved edits are set aside as a draft when something else is opened. The first screen and a dialog list
// the drafts and the recent files, and a bar on the timeline offers the newest draft.
#include <fmt/format.h>

#include <map>
#include <utility>

#include "sim/platform/files.hpp"
#include "sim/scenario/format/reader.hpp"
#include "viz/document/disk.hpp"
#include "viz/document/draft.hpp"
#include "viz/panels/lab_panels.hpp"
#include "viz/shell/column.hpp"
#include "viz/shell/controls.hpp"

namespace lockstep::viz {
namespace {

class DraftPanel final : public Panel {
 public:
  explicit DraftPanel(LabDeskPtr lab) : lab_(std::move(lab)) {}
  std::string_view name() const override { return "draft"; }
  std::string_view title() const override { return "Recent work"; }
  Dock dock() const override { return Dock::over; }
  bool reads_trace_only() const override { return true; }
  bool is_visible(const Model& model) const override { return model.has_recent_work(); }

  void add_actions(ActionList& list) override {
    list.add({.name = "draft.restore",
              .title = "Restore the unsaved edits of an earlier scenario",
              .run = restore,
              .argument_hint = "[NUMBER]"});
    list.add({.name = "draft.discard",
              .title = "Discard the unsaved edits of an earlier scenario",
              .run = [](Model& model,
                        const std::string& number) { std::erase(model.earlier_drafts, numbered(model, number)); },
              .argument_hint = "[NUMBER]"});
    list.add({.name = "recent.open",
              .title = "Recent work: drafts and files",
              .run =
                  [](Model& model, const std::string& file) {
                    model.shows_recent_work = file.empty() && model.has_recent_work();
                    if (!model.has_recent_work()) model.notice = "there is no recent work";
                    if (file.empty()) return;
                    model.stop_presenting();
                    model.wishes.push_back({Wish::Action::open_document, file});
                  },
              .argument_hint = "[FILE]"});
  }

  void pump(Model& model) override {
    if (!model.has_recent_work() || model.palette_is_open || std::exchange(is_closed_, false))
      model.shows_recent_work = false;
    if (labels_.size() > 2 * model.earlier_drafts.size()) labels_.clear();
    if (!lab_->has_scenario() || !model.has_run()) return;
    // The work in a puzzle is its solution, from which every fix can be tried again.
    if (model.tried_fix == lab_->branches().current()) return;
    // By hand, the cursor tells how far the user has played.
    const std::pair at(model.screen, model.is_scheduling() ? model.cursor.at : TrueTime::max());
    if (!lab_->has_unsaved_edits(model)) {
      model.draft.clear();
    } else if (model.draft.empty() || lab_->branches().json() != drafted_ || at != drafted_at_ ||
               model.document.files != drafted_files_) {
      drafted_ = lab_->branches().json();
      drafted_at_ = at;
      drafted_files_ = model.document.files;
      model.draft = draft_of(model, *lab_);
    }
  }

  void draw(const Model& model, Ui& ui) override {
    if (model.shows_recent_work) return draw_dialog(model, ui);
    if (const Control* const column = ui.marks.find("start/recent")) {
      begin_list("##recent-column", column->area, ImGuiWindowFlags_NoFocusOnAppearing, ui.look.panel);
      ui.words(title(), Face::strong, ui.look.ink);
      draw_list(model, ui);
      return ImGui::End();
    }
    if (!model.earlier_drafts.empty() && model.edits.empty() && !model.is_visiting && !model.is_read_only() &&
        model.screen == Screen::run && !model.is_presenting && !model.is_scheduling())
      draw_bar(model, ui);
  }

 private:
  /// The newest is number 1, and the default. Empty: there is none.
  static std::string numbered(const Model& model, const std::string& number) {
    const std::deque<std::string>& drafts = model.earlier_drafts;
    for (std::size_t i = 1; i <= drafts.size(); ++i)
      if (number.empty() || number == std::to_string(i)) return drafts[drafts.size() - i];
    return "";
  }

  static void restore(Model& model, const std::string& number) {
    const std::string draft = numbered(model, number);
    if (draft.empty()) {
      model.notice = "there are no earlier edits";
      return;
    }
    model.stop_presenting();
    model.is_editing = true;
    model.shows_recent_work = false;
    model.wishes.push_back({Wish::Action::open, draft});
    // The present edits go to the far end, so that repeated restores reach them all.
    if (number.empty() && !model.draft.empty()) model.earlier_drafts.push_front(model.draft);
  }

  const DraftLabel& label_for(const std::string& draft) {
    const auto [entry, is_new] = labels_.try_emplace(draft);
    if (is_new) entry->second = label_of_draft(draft);
    return entry->second;
  }

  static void begin_list(const char* id, const Area& area, ImGuiWindowFlags flags, Colour ground) {
    ImGui::SetNextWindowPos({area.left, area.top});
    ImGui::SetNextWindowSize({area.width(), area.height()});
    ImGui::PushStyleColor(ImGuiCol_WindowBg, vec(ground));
    ImGui::Begin(id, nullptr,
                 flags | ImGuiWindowFlags_NoTitleBar | ImGuiWindowFlags_NoResize | ImGuiWindowFlags_NoMove |
                     ImGuiWindowFlags_NoSavedSettings);
    ImGui::PopStyleColor();
  }

  void draw_dialog(const Model& model, Ui& ui) {
    const ImVec2 screen = ImGui::GetIO().DisplaySize;
    const float margin = std::max(ui.em(0.5F), screen.x / 2 - ui.em(16));
    ImGui::PushStyleVar(ImGuiStyleVar_WindowBorderSize, 1);
    ImGui::PushStyleColor(ImGuiCol_Border, vec(ui.look.quiet));
    begin_list("##recent", {margin, ui.em(4), screen.x - margin, std::min(ui.em(32), screen.y - ui.em(1))}, 0,
               ui.look.panel);
    ImGui::PopStyleColor();
    ImGui::PopStyleVar();
    ui.words(title(), Face::strong, ui.look.ink);
    ui.focus().begin_dialog();
    is_closed_ = button_at_right(ui, "recent/close", "Close");
    draw_list(model, ui);
    ImGui::End();
  }

  static bool button_at_right(Ui& ui, const std::string& mark, const std::string& label) {
    ImGui::SameLine(ImGui::GetCursorPosX() + ImGui::GetContentRegionAvail().x - ui.metrics.width(Face::text, label) -
                    ui.em(1));
    return button(ui, mark, label);
  }

  /// Its end tells folders apart, so a long one loses its beginning.
  static void draw_folder(Ui& ui, const std::string& file, float wide) {
    const std::string folder = directory_of(file);
    std::string shown = folder;
    for (std::size_t slash = folder.find_first_of(platform::path_separators, 1);
         slash != std::string::npos && ui.metrics.width(Face::small, shown) > wide - ui.em(1);
         slash = folder.find_first_of(platform::path_separators, slash + 1))
      shown = "\u2026" + folder.substr(slash);
    ui.quiet(shown);
  }

  void draw_list(const Model& model, Ui& ui) {
    scroll_column_by_drag();
    if (ImGui::IsMouseClicked(0)) is_double_click_ = ImGui::IsMouseDoubleClicked(0);
    const float wide = ImGui::GetContentRegionAvail().x;
    const std::deque<std::string>& drafts = model.earlier_drafts;
    if (!drafts.empty()) ui.heading("Unsaved edits");
    for (std::size_t i = 1; i <= drafts.size(); ++i) {
      const DraftLabel& label = label_for(drafts[drafts.size() - i]);
      const std::string number = std::to_string(i), suffix = i == 1 ? "" : '/' + number;
      if (button(ui, "draft/restore" + suffix, cut_to(ui.metrics, Face::text, label.name, wide - ui.em(6)), true,
                 label.edits))
        ui.ask("draft.restore", number);
      // The second click of a double-click would hit the draft that has moved up.
      if (button_at_right(ui, "draft/discard" + suffix, "Discard") && (!is_double_click_ || ui.focus().is_pressing()))
        ui.ask("draft.discard", number);
      if (const auto time = model.draft_times.find(drafts[drafts.size() - i]); time != model.draft_times.end()) {
        ui.quiet(time->second);
        ui.mark("draft/time" + suffix);
      }
      if (!label.path.empty()) {
        draw_folder(ui, label.path, wide);
        ui.mark("draft/folder" + suffix);
      }
      if (!label.edits.empty()) ui.quiet(cut_to(ui.metrics, Face::small, label.edits.substr(0, 400), 1.7F * wide));
    }
    if (!model.recent_files.empty()) ui.heading("Files");
    for (std::size_t i = 0; i < model.recent_files.size(); ++i) {
      const std::string& file = model.recent_files[i];
      if (button(ui, fmt::format("recent/file/{}", i + 1),
                 cut_to(ui.metrics, Face::text, file_name_in(file), wide - ui.em(1)), true, file))
        ui.ask("recent.open", file);
      draw_folder(ui, file, wide);
    }
  }

  void draw_bar(const Model& model, Ui& ui) {
    const ImVec2 screen = ImGui::GetIO().DisplaySize;
    ImGui::SetNextWindowPos({ui.em(0.7F), screen.y - ui.em(2)}, ImGuiCond_Always, {0, 1});
    ImGui::PushStyleColor(ImGuiCol_WindowBg, vec(mixed(ui.look.raised, ui.look.accent, 0.2)));
    ImGui::Begin("##draft", nullptr,
                 ImGuiWindowFlags_NoDecoration | ImGuiWindowFlags_NoMove | ImGuiWindowFlags_NoSavedSettings |
                     ImGuiWindowFlags_AlwaysAutoResize | ImGuiWindowFlags_NoNav | ImGuiWindowFlags_NoFocusOnAppearing);
    const std::size_t count = model.earlier_drafts.size();
    const std::string label = "Restore your edits of " + label_for(model.earlier_drafts.back()).name;
    if (button(ui, "draft/restore", cut_to(ui.metrics, Face::text, label, screen.x - ui.em(count > 1 ? 15 : 11))))
      ui.ask("draft.restore");
    ImGui::SameLine();
    if (button(ui, "draft/discard", "Discard them")) ui.ask("draft.discard");
    if (count > 1) {
      ImGui::SameLine();
      if (button(ui, "draft/all", fmt::format("All {}", count))) ui.ask("recent.open");
    }
    ImGui::End();
    ImGui::PopStyleColor();
  }

  LabDeskPtr lab_;
  Json drafted_;
  std::pair<Screen, TrueTime> drafted_at_;
  Fingerprints drafted_files_;
  std::map<std::string, DraftLabel> labels_;
  bool is_closed_ = false, is_double_click_ = false;
};

}  // namespace

std::unique_ptr<Panel> make_draft_panel(LabDeskPtr lab) { return std::make_unique<DraftPanel>(std::move(lab)); }

}  // namespace lockstep::viz
