// Stepping by hand. The app draws this panel in place of the presenter's screen.
#include "sim/analysis/index/wording.hpp"
#include "sim/kernel/ascii.hpp"
#include "sim/kernel/phrases.hpp"
#include "viz/panels/lab_panels.hpp"
#include "viz/schedule/schedule_parts.hpp"
#include "viz/shell/column.hpp"
#include "viz/shell/controls.hpp"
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

class SchedulePanel final : public Panel {
 public:
  explicit SchedulePanel(std::shared_ptr<LabDesk> lab) : desk_(std::move(lab)) {}
  std::string_view name() const override { return "schedule"; }
  std::string_view title() const override { return "By hand"; }
  Dock dock() const override { return Dock::over; }
  bool is_visible(const Model&) const override { return false; }
  void add_actions(ActionList& list) override { desk_.add_actions(list); }
  bool is_busy() const override { return desk_.is_busy(); }

  void pump(Model& model) override {
    const PuzzleState before = desk_.puzzle();
    desk_.pump(model);
    if (before.puzzle != desk_.puzzle().puzzle) shows_hint_ = false;
    scrolls_to_top_ = before.puzzle != desk_.puzzle().puzzle || before.won != desk_.puzzle().won;
  }

  void draw(const Model& model, Ui& ui) override {
    if (desk_.run() == nullptr) return;
    const ImVec2 at = ImGui::GetCursorScreenPos(), room = ImGui::GetContentRegionAvail();
    const Area page = Area{at.x, at.y, at.x + room.x, at.y + room.y}.grown(-ui.em(0.5F));
    page.width() < ui.em(55) || page.height() < ui.em(30) ? draw_narrow(model, ui, page) : draw_wide(model, ui, page);
  }

 private:
  void draw_narrow(const Model& model, Ui& ui, const Area& page) {
    const Column column("by-hand", page);
    draw_task(model, ui);
    const bool is_crowded = desk_.run()->cast.boxes.size() > 4;
    stage_.draw(desk_, ui, std::max(ui.em(18), page.height() * (is_crowded ? 0.48F : 0.38F)));
    draw_sentences(model, ui, false);
    draw_messages(ui);
    draw_deadline(ui);
    const std::vector<schedule::ClientCode>& all = desk_.situation().code;
    for (const schedule::ClientCode& code : all) draw_client_code(desk_, ui, code, 1);
    if (all.empty() || all.front().lua.lines.empty()) return;
    ui.heading("The lock");
    draw_listing(ui, {all.front().lua.lines}, SIZE_MAX, ui.look.ink);
  }

  void draw_wide(const Model& model, Ui& ui, const Area& page) {
    const std::vector<schedule::ClientCode>& all = desk_.situation().code;
    std::size_t lines = 3;
    for (const schedule::ClientCode& code : all) lines = std::max(lines, schedule::lines_for(code));
    const float side = page.right - std::max(ui.em(24), page.width() * 0.29F);
    const float wide = (side - page.left) / static_cast<float>(std::max<std::size_t>(all.size(), 1));
    const float line = code_line_height(ui, wide - ui.em(1));
    const float high = std::min(page.height() * 0.42F, static_cast<float>(lines) * line + ui.em(3.5F));
    {
      const Column column("stage", {page.left, page.top, side - ui.em(1), page.bottom - high});
      stage_.draw(desk_, ui, ImGui::GetContentRegionAvail().y - ui.em(0.5F));
    }
    for (std::size_t i = 0; i < all.size(); ++i) {
      const float left = page.left + static_cast<float>(i) * wide;
      const Column column(fmt::format("code {}", i).c_str(),
                          {left, page.bottom - high, left + wide - ui.em(1), page.bottom});
      draw_client_code(desk_, ui, all[i], static_cast<std::size_t>(std::max(2.0F, (high - ui.em(4)) / line)));
    }
    const Column column("messages", {side, page.top, page.right, page.bottom});
    draw_task(model, ui);
    ui.heading("Next expiry or timeout");
    draw_deadline(ui);
    ui.heading("In flight");
    draw_messages(ui);
    ui.heading("What has happened");
    draw_sentences(model, ui, true);
  }

  void draw_task(const Model& model, Ui& ui) {
    scroll_by_drag(ui);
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
        tapped(ui, "by-hand/singly", is_singly_ ? "List them together" : "List them singly"))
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
    if (!now.deadline)
      return draw_words_before(ui, "Without a move, nothing here expires or times out.", 0, ui.look.quiet);
    const float wide = ui.metrics.width(Face::text, "Advance") + ui.em(1.3F), right = ImGui::GetContentRegionAvail().x;
    draw_words_before(ui,
                      fmt::format("In {}: {}", exports::short_length(now.deadline->at - now.at), now.deadline->text),
                      wide, ui.look.ink);
    ImGui::SameLine(right - wide);
    if (tapped(ui, "by-hand/advance", "Advance", "Let everything run until then")) ui.ask("schedule.advance");
  }

  void draw_warnings(const Model& model, Ui& ui) const {
    const Recording& run = *desk_.run()->recording;
    for (const std::string& text : {model.edit_problem, model.notice, model.rerunning})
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
  void draw_sentences(const Model& model, Ui& ui, bool has_earlier) const {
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
    }
  }

  ScheduleDesk desk_;
  ScheduleStage stage_;
  bool is_singly_ = false, shows_hint_ = false, scrolls_to_top_ = false;
};

}  // namespace

bool is_page_dragged(const Ui& ui) { return ImGui::GetIO().MouseDragMaxDistanceSqr[0] > ui.em(0.6F) * ui.em(0.6F); }

bool tapped(Ui& ui, const std::string& name, const std::string& label, std::string_view hint) {
  return button(ui, name, label, true, hint) && !is_page_dragged(ui);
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
    if (tapped(ui, fmt::format("by-hand/{}/{}", name_of_move(move), target),
               std::string(schedule::title_of_move(move.kind)), hint_of_move(move.kind)))
      desk.choose(move);
  }
}

std::unique_ptr<Panel> make_schedule_panel(std::shared_ptr<LabDesk> lab) {
  return std::make_unique<SchedulePanel>(std::move(lab));
}

}  // namespace lockstep::viz
