// The parts of the workspace for stepping by hand. Each draws at the cursor of the present column.
#pragma once

#include "lab/report/stage/stage.hpp"
#include "viz/schedule/schedule_desk.hpp"
#include "viz/shell/panel.hpp"
#include "viz/shell/sheet_mesh.hpp"

namespace lockstep::viz {

/// The stage, with a click on a message or a box.
class ScheduleStage {
 public:
  void draw(ScheduleDesk& desk, Ui& ui, const Area& area);

 private:
  /// Only if something has changed, since time stands still between two moves.
  void paint_boxes(const ScheduleDesk& desk, const Ui& ui, const Area& area);

  std::tuple<RecordingPtr, TrueTime, std::array<float, 4>, Theme> painted_for_;
  Sheet boxes_;
  SheetMesh mesh_;
  std::optional<stage::Stage> drawn_;
};

/// `lua_lines`: how many fit. With too few for the script, they are those around the current one.
void draw_client_code(ScheduleDesk& desk, Ui& ui, const schedule::ClientCode& code, std::size_t lua_lines);
/// As large as lets a line of about sixty characters fit.
float code_line_height(const Ui& ui, float width);
void draw_listing(Ui& ui, const schedule::Listing& listing, std::size_t lines_max, Colour colour);

/// The goal and the moves; after a win, the fixes.
void draw_puzzle(const ScheduleDesk& desk, const Model& model, Ui& ui, bool& shows_hint);

/// At the right end of the present line. Their names are "by-hand/hold/TARGET" and so on.
void draw_moves(ScheduleDesk& desk, Ui& ui, const std::vector<schedule::Move>& moves, const std::string& target);
/// "Crash Alice", "Hold DEL from Alice to Redis".
std::string words_of_move(const ScheduleDesk& desk, const schedule::Move& move);
std::string name_of_move(const schedule::Move& move);

}  // namespace lockstep::viz
