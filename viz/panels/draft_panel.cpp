// Recent work. Unsaved edits are set aside as a draft when something else is opened. The first screen and a dialog list
// the drafts and the recent files, and a bar on the timeline offers the newest draft.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include "lab/platform/files.hpp"
#include "lab/scenario/format/reader.hpp"
#include "viz/document/disk.hpp"
#include "viz/document/draft.hpp"
#include "viz/document/scripts.hpp"
#include "viz/editor/lock_edits.hpp"
#include "viz/panels/lab_panels.hpp"
#include "viz/shell/column.hpp"
#include "viz/shell/controls.hpp"

namespace lockstep::viz {
namespace {

/// The versions on the way to the current one in which the user's own script was replaced by another lock, by its text.
std::map<std::string, std::size_t> versions_with_replaced_scripts(const Branches& branches, const Json& saved) {
  std::map<std::string, std::size_t> versions;
  const std::vector<Branch>& all = branches.nodes();
  for (std::size_t at = branches.current(); at != 0; at = all[at].parent) {
    const std::size_t parent = all[at].parent;
    for (const Script& script : dropped_scripts(all[parent].json, all[at].json)) versions.emplace(script.text, parent);
    // A later version has taken it up again.
    for (std::size_t later = branches.current(); later != parent && !versions.empty(); later = all[later].parent)
      for (const Script& script : scripts_in(all[later].json))
        if (const auto found = versions.find(script.text); found != versions.end() && found->second == parent)
          versions.erase(found);
  }
  const Json starter = {{"lua", starter_lua_lock().text}};
  for (const Json* const elsewhere : {&branches.root(), &saved, &starter})
    for (const Script& script : scripts_in(*elsewhere)) versions.erase(script.text);
  return versions;
}

class DraftPanel final : public Panel {
 public:
  explicit DraftPanel(LabDeskPtr lab) : lab_(std::move(lab)) {}
  std::string_view name() const override { return "draft"; }
  std::string_view title() const override { return "Recent work"; }
  Dock dock() const override { return Dock::over; }
  bool reads_trace_only() const override { return true; }
  bool is_visible(const Model& model) const override { return model.has_recent_work(); }

  void add_actions(ActionList& list) override {
    list.add(action::restore_draft, restore);
    list.add(action::discard_draft, [](Model& model, std::optional<std::size_t> number) {
      std::erase(model.drafts.earlier, numbered(model, number));
    });
    list.add(action::open_recent, [](Model& model, const std::string& file) {
      model.close(Dialog::recent_work);
      if (!model.has_recent_work()) model.notice = "there is no recent work";
      if (file.empty() && model.has_recent_work()) model.dialog = Dialog::recent_work;
      if (file.empty()) return;
      model.stop_presenting();
      model.wishes.push_back({Wish::Action::open_document, file});
    });
  }

  void pump(Model& model) override {
    if (!model.has_recent_work() || std::exchange(is_closed_, false)) model.close(Dialog::recent_work);
    if (labels_.size() > 2 * model.drafts.earlier.size()) labels_.clear();
    if (!lab_->has_scenario() || !model.has_run()) return;
    if (model.edited.is_applying_view && !model.drafts.current.empty()) return;  // the draft is being restored
    keep_replaced_scripts(model);
    const bool is_fix = model.by_hand.tried_fix == lab_->branches().current();
    // The address has the solution and the site its mark, so a solved puzzle is no unsaved work.
    if (!std::exchange(was_solved_, model.by_hand.is_puzzle_solved) && model.by_hand.is_puzzle_solved &&
        model.host.has_address && !model.drafts.current.empty()) {
      model.files.document.saved = is_fix ? drafted_ : lab_->branches().json();
      model.drafts.current.clear();
    }
    // The work in a puzzle is its solution, from which every fix can be tried again.
    if (is_fix) return;
    // By hand, the cursor tells how far the user has played.
    const std::tuple at(model.screens.of_scenario().index(), model.is_scheduling() ? model.cursor.at : TrueTime::max(),
                        lab_->problems().empty());
    const bool may_be_unsaved = model.files.document.is_download && lab_->branches().current() != 0;
    if (!lab_->has_unsaved_edits(model) && !may_be_unsaved) {
      model.drafts.current.clear();
    } else if (model.drafts.current.empty() || lab_->branches().json() != drafted_ || at != drafted_at_ ||
               model.files.document.files != drafted_files_) {
      drafted_ = lab_->branches().json();
      drafted_at_ = at;
      drafted_files_ = model.files.document.files;
      model.drafts.current = draft_of(model, *lab_);
    }
  }

  void draw(const Model& model, Ui& ui) override {
    if (model.is_open(Dialog::recent_work)) return draw_dialog(model, ui);
    if (const Control* const column = ui.marks.find("start/recent")) {
      begin_list("##recent-column", column->area, ImGuiWindowFlags_NoFocusOnAppearing, ui.look.panel);
      ui.words(title(), Face::strong, ui.look.ink);
      draw_list(model, ui);
      return ImGui::End();
    }
    if (!model.drafts.earlier.empty() && model.edited.edits.empty() && !model.edited.is_visiting &&
        !model.is_read_only() && model.screens.is_on_run() && !model.screens.is_presenting() && !model.is_scheduling())
      draw_bar(model, ui);
  }

 private:
  /// Each is an earlier draft until it is in the editor again: only Undo has it otherwise, and Undo ends with the
  /// window.
  void keep_replaced_scripts(Model& model) {
    if (std::exchange(openings_, model.openings) != model.openings) script_drafts_.clear();
    if (searched_.first == lab_->branches().json() && searched_.second == model.files.document.saved) return;
    searched_ = {lab_->branches().json(), model.files.document.saved};
    const auto replaced = versions_with_replaced_scripts(lab_->branches(), model.files.document.saved);
    std::erase_if(script_drafts_, [&](const auto& one) {
      if (!replaced.contains(one.first)) std::erase(model.drafts.earlier, one.second);
      return !replaced.contains(one.first);
    });
    for (const auto& [text, version] : replaced) {
      if (script_drafts_.contains(text)) continue;
      model.keep_draft(script_drafts_[text] = draft_of_version(model, *lab_, lab_->branches().nodes()[version].json));
      model.notice += std::string(model.notice.empty() ? "" : "; ") + "your script is a draft under Recent work";
    }
  }

  /// The newest is number 1, and the default. Empty: there is none.
  static std::string numbered(const Model& model, std::optional<std::size_t> number) {
    const std::deque<std::string>& drafts = model.drafts.earlier;
    const std::size_t index = number.value_or(1) - 1;
    return index < drafts.size() ? drafts[drafts.size() - 1 - index] : "";
  }

  static void restore(Model& model, std::optional<std::size_t> number) {
    const std::string draft = numbered(model, number);
    if (draft.empty()) {
      model.notice = "there are no earlier edits";
      return;
    }
    model.stop_presenting();
    model.editor.is_open = true;
    model.close(Dialog::recent_work);
    model.wishes.push_back({Wish::Action::open, draft});
    // The present edits go to the far end, so that repeated restores reach them all.
    if (!number && !model.drafts.current.empty()) model.drafts.earlier.push_front(model.drafts.current);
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
    const std::deque<std::string>& drafts = model.drafts.earlier;
    if (!drafts.empty()) ui.heading("Unsaved edits");
    for (std::size_t i = 1; i <= drafts.size(); ++i) {
      const DraftLabel& label = label_for(drafts[drafts.size() - i]);
      const std::string suffix = i == 1 ? "" : '/' + std::to_string(i);
      if (button(ui, "draft/restore" + suffix, cut_to(ui.metrics, Face::text, label.name, wide - ui.em(6)), true,
                 label.edits))
        ui.ask(action::restore_draft(i));
      // The second click of a double-click would hit the draft that has moved up.
      if (button_at_right(ui, "draft/discard" + suffix, "Discard") && (!is_double_click_ || ui.focus().is_pressing()))
        ui.ask(action::discard_draft(i));
      if (const auto time = model.drafts.times.find(drafts[drafts.size() - i]); time != model.drafts.times.end()) {
        ui.quiet(time->second);
        ui.mark("draft/time" + suffix);
      }
      if (!label.path.empty()) {
        draw_folder(ui, label.path, wide);
        ui.mark("draft/folder" + suffix);
      }
      if (!label.edits.empty()) ui.quiet(cut_to(ui.metrics, Face::small, label.edits.substr(0, 400), 1.7F * wide));
    }
    if (!model.files.recent.empty()) ui.heading("Files");
    for (std::size_t i = 0; i < model.files.recent.size(); ++i) {
      const std::string& file = model.files.recent[i];
      if (button(ui, fmt::format("recent/file/{}", i + 1),
                 cut_to(ui.metrics, Face::text, file_name_in(file), wide - ui.em(1)), true, file))
        ui.ask(action::open_recent(file));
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
    const std::size_t count = model.drafts.earlier.size();
    const std::string label = "Restore your edits of " + label_for(model.drafts.earlier.back()).name;
    if (button(ui, "draft/restore", cut_to(ui.metrics, Face::text, label, screen.x - ui.em(count > 1 ? 15 : 11))))
      ui.ask(action::restore_draft({}));
    ImGui::SameLine();
    if (button(ui, "draft/discard", "Discard them")) ui.ask(action::discard_draft({}));
    if (count > 1) {
      ImGui::SameLine();
      if (button(ui, "draft/all", fmt::format("All {}", count))) ui.ask(action::open_recent(""));
    }
    ImGui::End();
    ImGui::PopStyleColor();
  }

  LabDeskPtr lab_;
  Json drafted_;
  std::tuple<std::size_t, TrueTime, bool> drafted_at_;
  std::uint64_t openings_ = 0;
  std::pair<Json, Json> searched_;
  std::map<std::string, std::string> script_drafts_;  // by the script's text
  bool was_solved_ = false;
  Fingerprints drafted_files_;
  std::map<std::string, DraftLabel> labels_;
  bool is_closed_ = false, is_double_click_ = false;
};

}  // namespace

std::unique_ptr<Panel> make_draft_panel(LabDeskPtr lab) { return std::make_unique<DraftPanel>(std::move(lab)); }

}  // namespace lockstep::viz
