// The stage while stepping by hand: each message in flight is a label to click.
#include <fmt/format.h>

#include <cmath>

#include "lab/report/stage/stage.hpp"
#include "viz/schedule/schedule_parts.hpp"
#include "viz/shell/controls.hpp"
#include "viz/shell/draw_sheet.hpp"

namespace lockstep::viz {
namespace {

struct PlacedMessage {
  const MessageRow* row = nullptr;
  stage::Curve curve;
  float reach = 0;
  Area area;
  std::string text;  // empty: there is room only for a dot
  Colour colour;
};

/// Near its sender, at the first place that is free.
bool find_room(PlacedMessage& message, const std::vector<Area>& taken, const Area& all, float letters) {
  const float half = message.text.empty() ? 0.6F * letters
                                          : stage::width_of(message.text, Face::strong, letters) / 2 + 0.45F * letters;
  for (const float reach : {0.5F, 0.3F, 0.7F, 0.4F, 0.6F, 0.2F, 0.8F, 0.12F, 0.88F}) {
    const Point at = message.curve.at(message.reach = reach);
    const float x = std::max(all.left + half, std::min(at.x, all.right - half));
    message.area = {x - half, at.y - 0.7F * letters, x + half, at.y + 0.7F * letters};
    if (std::none_of(taken.begin(), taken.end(),
                     [&](const Area& other) { return other.overlaps(message.area.grown(1)); }))
      return true;
  }
  return false;
}

std::vector<PlacedMessage> place_messages(const ScheduleDesk& desk, const stage::StageLayout& layout, const Area& all,
                                          const Look& look, float letters) {
  using enum schedule::Flight::State;
  const stage::Cast& cast = desk.run()->cast;
  std::vector<Area> taken = layout.boxes;
  std::vector<PlacedMessage> placed;
  for (const MessageRow& row : desk.situation().singly) {
    const schedule::Flight& flight = row.flights.front();
    const std::size_t from = cast.box_of(flight.trip->from), to = cast.box_of(flight.trip->to);
    if (from == stage::no_box || to == stage::no_box || from == to || flight.state == held_behind) continue;
    const char* const state = flight.state == lost      ? "lost"
                              : flight.state == blocked ? "blocked"
                              : flight.state >= held    ? "held"
                                                        : "";
    PlacedMessage message{&row, layout.curve(from, to, 0.4F * layout.em)};
    message.colour = flight.state >= held                    ? look.fault
                     : cast.boxes[from].role == Role::client ? look.client(cast.boxes[from].colour)
                                                             : look.quiet;
    for (const std::string& text : {*state == 0 ? row.label : fmt::format("{} ({})", row.label, state),
                                    *state == 0 ? row.label.substr(0, row.label.find(' ')) : state, std::string()}) {
      message.text = text;
      if (!find_room(message, taken, all, letters)) continue;
      taken.push_back(message.area);
      placed.push_back(message);
      break;
    }
  }
  return placed;
}

void paint_way(Sheet& sheet, const PlacedMessage& message, float letters) {
  constexpr int pieces = 20;
  for (int i = 0; i < pieces; ++i) {
    const float from = static_cast<float>(i) / pieces, to = static_cast<float>(i + 1) / pieces;
    if (from < message.reach || i % 2 == 0)
      sheet.line(message.curve.at(from), message.curve.at(to), message.colour,
                 (from < message.reach ? 0.14F : 0.08F) * letters);
  }
  const Point tip = message.curve.to, behind = message.curve.at(0.98F);
  const float scale = 0.7F * letters / std::max(std::hypot(tip.x - behind.x, tip.y - behind.y), 1e-3F);
  const float dx = (tip.x - behind.x) * scale, dy = (tip.y - behind.y) * scale;
  const std::array<Point, 3> head = {
      {tip, {tip.x - dx - dy / 2, tip.y - dy + dx / 2}, {tip.x - dx + dy / 2, tip.y - dy - dx / 2}}};
  sheet.polygon(head, message.colour);
}

}  // namespace

void ScheduleStage::paint_boxes(const ScheduleDesk& desk, const Ui& ui, const Area& area) {
  const stage::Walkthrough& run = *desk.run();
  const TrueTime at = desk.situation().at;
  const std::tuple now(run.recording, at, std::array{area.left, area.top, area.right, area.bottom}, ui.look.theme);
  if (std::exchange(painted_for_, now) == now) return;
  boxes_.clear();
  mesh_.clear();
  const stage::Transition still = run.still({at, run.recording->fact_at(at)});
  drawn_ = stage::draw_stage(boxes_, {.transition = still,
                                      .area = area,
                                      .look = ui.look,
                                      .is_live = true,
                                      .smallest = ui.em(0.8F),
                                      .has_flights = false});
}

void ScheduleStage::draw(ScheduleDesk& desk, Ui& ui, const Area& area) {
  const stage::Walkthrough& run = *desk.run();
  const Situation& now = desk.situation();
  if (area.width() < ui.em(4) || area.height() < ui.em(4)) return;
  ImGui::SetCursorScreenPos({area.left, area.top});
  const bool is_clicked = ImGui::InvisibleButton("stage", {area.width(), area.height()}) && !is_page_dragged(ui);
  ui.mark("stage");
  const Point pointer =
      ImGui::IsItemHovered() ? Point{ImGui::GetIO().MousePos.x, ImGui::GetIO().MousePos.y} : Point{-1e6F, 0};
  Sheet sheet;
  paint_boxes(desk, ui, area);
  const stage::Stage& drawn = *drawn_;
  const float letters = std::clamp(0.85F * drawn.layout.em, ui.em(0.85F), ui.em(1.3F));
  const std::vector<PlacedMessage> messages = place_messages(desk, drawn.layout, area, ui.look, letters);
  // For a finger, a label reaches further than it is drawn, but never into another one.
  const bool is_on_label =
      std::any_of(messages.begin(), messages.end(), [&](const auto& one) { return one.area.contains(pointer); });
  bool is_taken = false;
  const auto is_pressed = [&](const Area& part, const std::string& tip) {
    const float reach = is_on_label ? 0 : (ui.touchable(part.height()) - part.height()) / 2;
    if (!part.grown(reach).contains(pointer) || std::exchange(is_taken, true)) return false;
    sheet.frame(part.grown(2), ui.look.accent, 2, 0.4F * letters);
    ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
    ImGui::SetTooltip("%s", tip.c_str());
    return is_clicked;
  };
  for (const PlacedMessage& message : messages) paint_way(sheet, message, letters);
  for (const PlacedMessage& message : messages) {
    const MessageRow& row = *message.row;
    sheet.fill(message.area, message.colour, 0.4F * letters);
    stage::write({sheet}, message.area.grown(-0.2F * letters), {message.text}, Face::strong,
                 Look::ink_on(message.colour));
    ui.marks.mark("stage/message/" + row.name, message.area);
    if (!row.moves.empty() &&
        is_pressed(message.area, fmt::format("{} {}", schedule::title_of_move(row.moves[0].kind), row.label)))
      desk.choose(row.moves[0]);
  }
  for (const auto& [process, moves] : now.moves) {
    const std::size_t box = run.cast.box_of(process);
    const std::string name(run.recording->trace().name_of(process));
    const Point clock = drawn.layout.clock_of(box);
    ui.marks.mark("stage/" + name, drawn.layout.boxes[box]);
    if (moves.empty()) continue;
    const std::string label = "Moves for " + name;
    if (ui.focus().add({"stage/" + name, label, drawn.layout.boxes[box]}).is_pressed ||
        is_pressed(drawn.layout.boxes[box], label) ||
        is_pressed(Area{clock.x, clock.y, clock.x, clock.y}.grown(0.5F * letters), label) ||
        (drawn.layout.boxes[box].contains(pointer) && ImGui::IsMouseReleased(ImGuiMouseButton_Right)))
      ui.ask(action::open_fault_menu(now.at, name, {}));
  }
  mesh_.draw(boxes_, *ImGui::GetWindowDrawList(), {}, ui.fonts);
  draw_sheet(sheet, *ImGui::GetWindowDrawList(), {}, ui.fonts);
}

}  // namespace lockstep::viz
