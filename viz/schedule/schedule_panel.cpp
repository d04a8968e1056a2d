// The tab "Step by hand": the task, the messages in flight and what has happened. Also the code pane's layout.
#include <fmt/ranges.h>

#include <set>

#include "lab/analysis/index/wording.hpp"
#include "lab/report/stage/pen.hpp"
#include "sim/kernel/ascii.hpp"
#include "sim/kernel/phrases.hpp"
#include "viz/panels/lab_panels.hpp"
#include "viz/schedule/schedule_parts.hpp"
#include "viz/shell/by_hand_panel.hpp"
#include "viz/shell/column.hpp"
#include "viz/shell/controls.hpp"
#include "viz/shell/draw_sheet.hpp"
#include "viz/shell/fault_handles.hpp"
#include "viz/shell/menu.hpp"
#include "viz/story/doubts.hpp"

namespace lockstep::viz {
namespace {

std::string_view hint_of_move(schedule::Move::Kind kind) {
  using enum schedule::Move::Kind;
  return kind == hold      ? "It stays in the network, with what follows it in that direction, until you deliver it"
         : kind == deliver ? "It arrives next"
         : kind == drop    ? "This transmission is lost. Over TCP it is sent again"
         : kind == pause   ? "It stops at this line until you resume it. Its lease and its clocks keep running"
                           : "";
}

float width_of_moves(const Ui& ui, const std::vector<schedule::Move>& moves) {
  float wide = 0;
  for (const schedule::Move& move : moves)
    wide += ui.metrics.width(Face::text, schedule::title_of_move(move.kind)) + ui.em(1.3F);
  return wide;
}

/// A finger has no wheel.
void scroll_by_drag(const Ui& ui) {
  const ImGuiIO& io = ImGui::GetIO();
  const float scrollbar = ImGui::GetWindowPos().x + ImGui::GetWindowWidth() - ImGui::GetStyle().ScrollbarSize;
  if (io.MouseDown[0] && is_page_dragged(ui) && io.MouseClickedPos[0].x < scrollbar &&
      ImGui::IsWindowHovered(ImGuiHoveredFlags_AllowWhenBlockedByActiveItem))
    ImGui::SetScrollY(ImGui::GetScrollY() - io.MouseDelta.y);
}

/// For a column that may have no control to take the focus.
void scroll_by_keys(Ui& ui, const std::string& name) {
  const float most = ImGui::GetScrollMaxY(), at = ImGui::GetScrollY();
  if (most <= 0) return;
  const ImVec2 corner = ImGui::GetWindowPos(), size = ImGui::GetWindowSize();
  const KeyInput keys =
      ui.focus().add({.name = name,
                      .label = "Scroll the code",
                      .area = Area{corner.x, corner.y, corner.x + size.x - ui.em(0.6F), corner.y + size.y}.grown(-2),
                      .kind = TabStop::Kind::slider,
                      .position = static_cast<double>(at / most)});
  if (keys.step != 0) ImGui::SetScrollY(at + static_cast<float>(keys.step) * ui.em(4));
}

/// Keeps the words that are drawn until the end of the scope.
class Transcript {
 public:
  Transcript(Ui& ui, std::string& text) : ui_(ui) {
    text.clear();
    ui.transcript = &text;
  }
  ~Transcript() { ui_.transcript = nullptr; }
  Transcript(const Transcript&) = delete;
  Transcript& operator=(const Transcript&) = delete;

 private:
  Ui& ui_;
};

std::string text_of_listing(const schedule::Listing& listing) {
  std::string text;
  for (int number = 1; const std::string& line : listing.lines)
    text += line + (number++ == listing.current ? "  (current line)\n" : "\n");
  return text;
}

class SchedulePanel final : public ByHandPanel {
 public:
  explicit SchedulePanel(std::shared_ptr<LabDesk> lab) : desk_(std::move(lab)) {}
  std::string_view name() const override { return by_hand_tab; }
  std::string_view title() const override { return "Step by hand"; }
  Dock dock() const override { return Dock::side; }
  bool tells_end() const override { return true; }
  void add_actions(ActionList& list) override { desk_.add_actions(list); }
  bool is_busy() const override { return desk_.is_busy(); }

  void pump(Model& model) override {
    const PuzzleState before = desk_.puzzle();
    desk_.pump(model);
    if (before.puzzle != desk_.puzzle().puzzle) shows_hint_ = false;
    scrolls_to_top_ = before.puzzle != desk_.puzzle().puzzle || before.won != desk_.puzzle().won;
  }

  /// A fault by hand is a move at the cursor, so the menu of faults has those.
  bool takes_over(Model& model, const Intent& intent) override {
    const auto* const place = intent.arguments_of(action::open_fault_menu);
    if (place == nullptr) return false;
    menu_of_ = std::get<std::optional<std::string>>(*place).value_or("");
    model.dialog = Dialog::move_menu;
    return true;
  }

  void draw(const Model& model, Ui& ui) override {
    if (desk_.run() == nullptr) return;
    draw_task(model, ui);
    ui.heading("In flight");
    draw_pending(ui);
    ui.heading("What has happened");
    draw_sentences(model, ui, true);
  }

  void draw_page(const Model& model, Ui& ui, const std::function<void()>& draw_pane) override {
    if (desk_.run() == nullptr) return;
    draw_task(model, ui);
    draw_pane();
    draw_sentences(model, ui, false);
    draw_pending(ui);
    if (model.shows(Pane::code)) return;
    for (const schedule::ClientCode& code : desk_.situation().code) draw_client_code(desk_, ui, code, 1);
  }

  void draw_stage(const Model& model, Ui& ui, const Area& area) override {
    if (desk_.run() == nullptr) return;
    Area stage = area.grown(model.frame.is_small ? 0 : -ui.em(0.4F));
    if (model.screens.is_presenting()) {
      const Area words{stage.left, stage.bottom - stage.height() / 7, stage.right, stage.bottom};
      stage.bottom = words.top;
      Sheet sheet;
      stage::write_paragraph({sheet, ui.em()}, words, model.by_hand.sentence, std::max(ui.em(), words.height() / 3),
                             ui.look.ink);
      draw_sheet(sheet, *ImGui::GetWindowDrawList(), {}, ui.fonts);
    }
    stage_.draw(desk_, ui, stage);
  }

  /// The clients stand side by side as far as their lines fit, and else below each other.
  void draw_code(Ui& ui, const Area& area) override {
    const std::vector<schedule::ClientCode>& all = desk_.situation().code;
    ui.marks.mark("code", area);
    if (all.empty()) return;
    const std::size_t columns =
        std::min(all.size(), static_cast<std::size_t>(std::max(1.0F, area.width() / ui.em(20))));
    const std::size_t rows = (all.size() + columns - 1) / columns;
    const float wide = area.width() / static_cast<float>(columns);
    const float room = area.height() / static_cast<float>(rows) - ui.em(3.8F);
    const auto lines = static_cast<std::size_t>(std::max(4.0F, room / code_line_height(ui, wide)));
    for (std::size_t column = 0; column < columns; ++column) {
      const float left = area.left + static_cast<float>(column) * wide;
      const Column scrolled(fmt::format("code {}", column).c_str(),
                            {left, area.top, left + wide - ui.em(0.4F), area.bottom});
      scroll_by_drag(ui);
      scroll_by_keys(ui, fmt::format("code/scroll/{}", column));
      for (std::size_t i = column; i < all.size(); i += columns)
        draw_client(ui, all[i], ui.touch_height > 0 ? schedule::lines_for(all[i]) : lines);
      if (column > 0 || ui.touch_height > 0 || all.front().lua.lines.size() <= lines) continue;
      ui.heading("The whole lock");
      draw_listing(ui, {all.front().lua.lines}, SIZE_MAX, ui.look.ink);
    }
  }

  void draw_menu(Ui& ui) override {
    if (desk_.run() == nullptr) return;
    PopupMenu menu(ui, ui.em(21));
    const Trace& trace = desk_.run()->recording->trace();
    const auto is_meant = [&](ProcessId process) { return menu_of_.empty() || trace.name_of(process) == menu_of_; };
    const auto offer = [&](const std::vector<schedule::Move>& moves, const std::string& suffix) {
      for (const schedule::Move& move : moves)
        if (menu.item("stage/menu/" + name_of_move(move) + suffix, words_of_move(desk_, move))) desk_.choose(move);
    };
    for (const auto& [process, moves] : desk_.situation().moves)
      if (is_meant(process)) offer(moves, menu_of_.empty() ? fmt::format("/{}", trace.name_of(process)) : "");
    for (const MessageRow& row : desk_.situation().together)
      if (std::any_of(row.flights.begin(), row.flights.end(),
                      [&](const auto& one) { return is_meant(one.trip->from) || is_meant(one.trip->to); }))
        offer(row.moves, '/' + row.name);
    if (ui.focus().stops().empty()) menu.item("stage/menu/none", "There is no move here now");
  }

  std::vector<TextSection> text() const override {
    std::string code;
    for (const schedule::ClientCode& one : desk_.situation().code) {
      code += fmt::format("{}:\n{}{}", desk_.run()->recording->trace().name_of(one.client), text_of_listing(one.steps),
                          text_of_listing(one.lua));
      for (const std::string& line : schedule::algorithm_text(one)) code += line + '\n';
    }
    return {{"task", "Task", task_text_},
            {"events", "What has happened", events_text_},
            {"pending", "In flight", pending_text_},
            {"code", "Code", code}};
  }

 private:
  /// It takes a right-click and a dropped fault, as the client's lane and box do.
  void draw_client(Ui& ui, const schedule::ClientCode& code, std::size_t lines) {
    const std::string name(desk_.run()->recording->trace().name_of(code.client));
    ImGui::BeginGroup();
    draw_client_code(desk_, ui, code, lines);
    ImGui::EndGroup();
    ui.mark("code/" + name);
    if (ImGui::IsItemHovered() && ImGui::IsMouseReleased(ImGuiMouseButton_Right))
      ui.ask(action::open_fault_menu(desk_.situation().at, name, {}));
    take_dropped_fault(ui, item_area(), name, desk_.situation().at.since_zero());
  }

  void draw_pending(Ui& ui) {
    const Transcript transcript(ui, pending_text_);
    draw_messages(ui);
    draw_deadline(ui);
  }

  void draw_task(const Model& model, Ui& ui) {
    scroll_by_drag(ui);
    const Transcript transcript(ui, task_text_);
    if (scrolls_to_top_) ImGui::SetScrollY(0);
    if (desk_.puzzle().puzzle != nullptr) {
      draw_puzzle(desk_, model, ui, shows_hint_);
      return draw_servers_moves(ui);
    }
    ui.words(title_of(model), Face::strong, ui.look.ink);
    ui.words("Click a message to hold or deliver it, and a box for its faults. Next goes on.", Face::text,
             ui.look.quiet);
  }

  void draw_servers_moves(Ui& ui) const {
    const auto& all = desk_.situation().moves;
    if (!desk_.puzzle().won && std::any_of(all.begin(), all.end(), [this](const auto& one) {
          return !one.second.empty() && desk_.run()->recording->trace().role_of(one.first) != Role::client;
        }))
      ui.quiet("Click a server for its moves.");
  }

  /// With room for buttons beside it.
  static void draw_words_before(Ui& ui, const std::string& text, float buttons, Colour colour) {
    ImGui::AlignTextToFramePadding();
    ui.wrap_at = std::max(ImGui::GetContentRegionAvail().x - buttons - ui.em(0.5F), ui.em(4));
    ui.words(text, Face::text, colour);
    ui.wrap_at = 0;
  }

  void draw_messages(Ui& ui) {
    const Situation& now = desk_.situation();
    if (now.singly.empty()) draw_words_before(ui, "No message is in flight.", 0, ui.look.quiet);
    if (now.together.size() < now.singly.size() &&
        button(ui, "by-hand/singly", is_singly_ ? "List them together" : "List them singly"))
      is_singly_ = !is_singly_;
    for (const MessageRow& row : is_singly_ ? now.singly : now.together) {
      draw_words_before(ui,
                        fmt::format("{}: {}{}", row.route, row.label, row.state.empty() ? "" : " (" + row.state + ')'),
                        width_of_moves(ui, row.moves), row.state.empty() ? ui.look.ink : ui.look.fault);
      draw_moves(desk_, ui, row.moves, row.name);
    }
    if (now.further_messages > 0) ui.quiet("and " + counted(now.further_messages, "further message"));
  }

  void draw_deadline(Ui& ui) const {
    const Situation& now = desk_.situation();
    if (!now.deadline) return;
    const float wide = ui.metrics.width(Face::text, "Advance") + ui.em(1.3F), right = ImGui::GetContentRegionAvail().x;
    draw_words_before(ui,
                      fmt::format("In {}: {}", exports::short_length(now.deadline->at - now.at), now.deadline->text),
                      wide, ui.look.ink);
    ImGui::SameLine(right - wide);
    if (button(ui, "by-hand/advance", "Advance", true, "Let everything run until then (A)"))
      ui.ask(action::by_hand_advance());
  }

  void draw_warnings(const Model& model, Ui& ui) const {
    const Recording& run = *desk_.run()->recording;
    for (const std::string& text : {model.edited.problem, model.notice, model.edited.progress})
      if (!text.empty()) ui.words(text, Face::text, ui.look.fault);
    if (const auto missed = std::count(run.run.fault_begins.begin(), run.run.fault_begins.end(), TrueTime::max());
        missed > 0)
      ui.words(fmt::format("{} of the scenario will never fire in this run.", counted(missed, "fault")), Face::text,
               ui.look.fault);
    if (!desk_.situation().is_last) return;
    ui.words(fmt::format("Nothing more happens by itself before the run ends at {}.",
                         stage::length_text(run.story.end.since_zero())),
             Face::text, ui.look.fault);
    if (const std::string doubt = doubt_about(run); !doubt.empty())
      ui.words(doubt + '.', Face::text, ui.look.fault);
    else if (desk_.puzzle().puzzle == nullptr)
      ui.words("With these moves: " + run.conclusion);
  }

  /// The newest first.
  void draw_sentences(const Model& model, Ui& ui, bool has_earlier) {
    const Transcript transcript(ui, events_text_);
    draw_warnings(model, ui);
    const std::vector<schedule::Sentence>& all = desk_.situation().sentences;
    if (all.empty()) ui.words("Nothing has happened yet. Press Next.");
    for (auto end = all.end(); end != all.begin() && (has_earlier || end == all.end());) {
      const TrueTime at = (end - 1)->at;
      const auto begin = std::find_if(all.begin(), end, [at](const auto& one) { return one.at == at; });
      std::string text = time_words(model, at) + ' ';
      for (auto one = begin; one != end; ++one) text += ' ' + one->text;
      const bool is_bad = std::any_of(begin, end, [](const auto& one) { return one.is_violation; });
      ui.words(text, end == all.end() ? Face::strong : Face::text,
               is_bad             ? ui.look.danger_text
               : end == all.end() ? ui.look.ink
                                  : ui.look.quiet);
      end = begin;
      ui.transcript = nullptr;  // a screen reader has read the earlier ones
    }
  }

  ScheduleDesk desk_;
  ScheduleStage stage_;
  std::string menu_of_;  // a process; empty: all
  std::string task_text_, events_text_, pending_text_;
  bool is_singly_ = false, shows_hint_ = false, scrolls_to_top_ = false;
};

}  // namespace

std::string words_of_move(const ScheduleDesk& desk, const schedule::Move& move) {
  const stage::Walkthrough& run = *desk.run();
  const Trace& trace = run.recording->trace();
  const std::string_view title = schedule::title_of_move(move.kind);
  if (move.process)
    return fmt::format("{}{} {}", title, move.kind >= schedule::Move::Kind::clock_forward ? " on" : "",
                       trace.name_of(move.process));
  std::set<std::string_view> from, to;
  for (const schedule::Flight& flight : move.flights) {
    from.insert(trace.name_of(flight.trip->from));
    to.insert(trace.name_of(flight.trip->to));
  }
  return fmt::format("{} {} from {} to {}", title, message_name(*run.recording, *move.flights.front().trip),
                     fmt::join(from, ", "), fmt::join(to, ", "));
}

std::string name_of_move(const schedule::Move& move) {
  std::string name = lower(schedule::title_of_move(move.kind));
  std::replace(name.begin(), name.end(), ' ', '-');
  return name;
}

void draw_moves(ScheduleDesk& desk, Ui& ui, const std::vector<schedule::Move>& moves, const std::string& target) {
  const float left = ImGui::GetContentRegionAvail().x - width_of_moves(ui, moves);
  for (const schedule::Move& move : moves) {
    if (&move != &moves.front())
      ImGui::SameLine(0, ui.em(0.3F));
    else if (ImGui::GetItemRectSize().x < left)
      ImGui::SameLine(left);
    if (button(ui, {.name = fmt::format("by-hand/{}/{}", name_of_move(move), target),
                    .label = std::string(schedule::title_of_move(move.kind)),
                    .hint = hint_of_move(move.kind),
                    .spoken = words_of_move(desk, move)}))
      desk.choose(move);
  }
}

std::unique_ptr<Panel> make_schedule_panel(std::shared_ptr<LabDesk> lab) {
  return std::make_unique<SchedulePanel>(std::move(lab));
}

}  // namespace lockstep::viz
