// A puzzle's goal and hint, and after a win its fixes.
#include "sim/kernel/phrases.hpp"
#include "viz/schedule/schedule_parts.hpp"
#include "viz/shell/controls.hpp"

namespace lockstep::viz {
namespace {

void draw_fixes(const PuzzleState& state, Ui& ui) {
  const std::vector<course::Fix>& fixes = state.puzzle->fixes;
  if (!fixes.empty()) ui.words("Which change fixes it?", Face::strong, ui.look.ink);
  for (std::size_t i = 0; i < fixes.size(); ++i) {
    const std::string label = (state.fix == &fixes[i] ? "\u25CF " : "\u25CB ") + fixes[i].label;
    const float room = std::max(ImGui::GetContentRegionAvail().x - ui.em(1.5F), ui.em(4));
    if (button(ui, fmt::format("puzzle/fix/{}", i + 1), wrapped(label, ui.metrics, Face::text, room)))
      ui.ask(action::try_fix(i + 1));
  }
  if (state.fix == nullptr) return;
  if (state.reached && state.fix->is_right)
    ui.words("These moves break the fix that the puzzle calls right.", Face::text, ui.look.danger_text);
  else if (state.fix->is_right)
    ui.words("Solved: your moves fail now. " + state.fix->why, Face::text, ui.look.good);
  else
    ui.words(
        (state.reached ? "Your moves still break it. " : "Your moves fail now, but others break it. ") + state.fix->why,
        Face::text, ui.look.danger_text);
}

}  // namespace

void draw_puzzle(const ScheduleDesk& desk, const Model& model, Ui& ui, bool& shows_hint) {
  const PuzzleState& state = desk.puzzle();
  const course::Puzzle& puzzle = *state.puzzle;
  const Scenario& scenario = puzzle.exercise.scenario;
  ui.words(scenario.title.empty() ? scenario.name : scenario.title, Face::title, ui.look.ink);
  if (state.is_changed)
    return ui.words("This edit is not a move of the puzzle. Undo it, or start again.", Face::text, ui.look.danger_text);
  if (state.won && (state.fix != nullptr || state.won == desk.run()->recording)) {
    ui.words("You have broken it. " + puzzle.why, Face::text, state.fix == nullptr ? ui.look.good : ui.look.quiet);
    draw_fixes(state, ui);
    if (const Recording& run = *desk.run()->recording;
        state.fix != nullptr && state.fix->is_right && !state.reached && run.headline)
      ui.words(fmt::format("This fix does not prevent the other violation here: {}.",
                           title_of(run.run.violations[*run.headline].check)),
               Face::text, ui.look.quiet);
    if (model.by_hand.is_puzzle_solved && (model.files.has_opened_course || !has_threads) &&
        button(ui, "puzzle/onward", "Next puzzle \u2192"))
      ui.ask(action::next_puzzle());
    return;
  }
  std::vector<std::string> goals, moves;
  for (const Check check : puzzle.exercise.goal.sometimes) goals.emplace_back(title_of(check));
  for (const explore::MenuItem& item : puzzle.moves) moves.push_back(schedule::words_for(item));
  ui.words(scenario.exercise.empty() ? fmt::format("Goal: {}.", in_a_row(goals)) : scenario.exercise);
  ImGui::AlignTextToFramePadding();
  ui.words(fmt::format("You may {}.", in_a_row(moves)), Face::text, ui.look.quiet);
  if (puzzle.hint.empty()) return;
  beside(ui, "Hint");
  if (button(ui, "puzzle/hint", "Hint")) shows_hint = !shows_hint;
  if (shows_hint) ui.words(puzzle.hint, Face::text, ui.look.fault);
}

}  // namespace lockstep::viz
