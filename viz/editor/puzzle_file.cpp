#include "viz/editor/puzzle_file.hpp"

#include <algorithm>

#include "lab/scenario/format/write.hpp"
#include "lab/teach/schedule/moves.hpp"
#include "sim/check/conclusion.hpp"
#include "sim/kernel/lock_error.hpp"
#include "viz/editor/experiment/file_form.hpp"

namespace lockstep::viz {
namespace {

bool reaches_goal(const Scenario& scenario, Check goal) {
  const std::vector<Violation> found = run(scenario).violations;
  return std::any_of(found.begin(), found.end(), [goal](const Violation& one) { return one.check == goal; });
}

/// The nearest fault that moves can make. Nothing: there is none.
std::optional<FaultSpec> fault_by_hand(FaultSpec fault, const Trace& trace) {
  using enum FaultKind;
  if (fault.kind == partition) {
    // A move isolates one process from all others.
    const std::size_t first = fault.groups.at(0).size(), second = fault.groups.at(1).size();
    if (fault.one_way || std::min(first, second) > 1 || first + second < trace.processes().size()) fault.kind = stall;
  }
  if (fault.kind == suspend) fault.kind = stop;
  if (fault.kind == restart) fault.lasts = Distribution::constant(1us);
  if (fault.kind == power_loss || fault.kind == shutdown || fault.kind == restart) fault.kind = crash;
  fault.data_kept.reset();
  if (schedule::words_for({.kind = fault.kind}).empty()) return std::nullopt;
  return fault;
}

/// It names clients or servers, but no single process, which would give the solution away.
void allow_move(explore::Menu& menu, const FaultSpec& fault, const Scenario& scenario) {
  explore::MenuItem item = explore::item_up_to(fault, scenario.network).value();
  // A move steps a clock by one TTL, unless it is bounded.
  if (fault.kind != FaultKind::step_clock || Duration(item.bound) >= scenario.algorithm.ttl)
    item.bound = explore::unbounded;
  if (fault.processes.size() == 1) {
    item.targets = {"clients"};
    if (!strikes_target(fault, item, scenario)) item.targets = {"servers"};
  }
  const auto same = std::find_if(menu.begin(), menu.end(), [&](const auto& one) { return one.kind == item.kind; });
  if (same == menu.end()) return menu.push_back(item);
  if (same->targets != item.targets) same->targets.clear();
  same->bound = std::max(same->bound, item.bound);
}

/// Nothing: the violation needs no move.
std::optional<Edit> puzzle_with_goal(const picture::Recording& failing, Check goal, const std::string& title) {
  constexpr std::size_t searched_moves_max = 2;  // of an exercise's max_faults
  std::size_t moves = 0;
  Scenario solution = failing.scenario;
  solution.seed = failing.run.seed;
  Scenario start = solution;
  start.faults.clear();
  explore::Menu menu;
  for (FaultSpec& fault : solution.faults) {
    const FaultSpec original = fault;
    const std::optional<FaultSpec> move = fault_by_hand(fault, failing.trace());
    fault = move.value_or(original);
    if (move && (fault == original || reaches_goal(solution, goal))) {
      allow_move(menu, fault, solution);
      moves += std::max<std::size_t>(fault.processes.size(), 1);
    } else {
      fault = original;
      start.faults.push_back(original);
    }
  }
  if (menu.empty() || reaches_goal(start, goal)) return std::nullopt;
  Json puzzle = {{"title", title},
                 {"goal", {{"sometimes", Json::array({lockstep::name_of(goal)})}}},
                 {"may_change", Json::array({"/faults"})},
                 {"fault_model", explore::menu_text(menu)},
                 {"max_faults", std::min(moves, searched_moves_max)}};
  start.title = title;
  start.is_counterexample = false;
  puzzle.update(short_form(to_json(start), start.file));  // without the texts, which tell the solution
  std::string note = "its goal: " + std::string(title_of(goal));
  if (moves > searched_moves_max)
    note += "; your solution has " + std::to_string(moves) + " moves, but a course's check searches only two";
  return checked_edit(std::move(puzzle), std::move(note));
}

}  // namespace

Edit puzzle_from(const picture::Recording& failing, const std::string& title) {
  if (!failing.headline) return refused_edit("this run has no violation");
  std::vector<Check> goals = {failing.run.violations[*failing.headline].check};
  for (const Violation& one : failing.run.violations)
    if (std::count(goals.begin(), goals.end(), one.check) == 0) goals.push_back(one.check);
  std::stable_partition(goals.begin(), goals.end(), is_about_data);  // the harm, if there was any
  try {
    for (const Check goal : goals)
      if (std::optional<Edit> puzzle = puzzle_with_goal(failing, goal, title)) return std::move(*puzzle);
  } catch (const RunError& error) {
    return refused_edit(error.what());
  }
  return refused_edit(
      "this failure needs no fault that can be made by hand, such as a pause, a crash or a held message");
}

}  // namespace lockstep::viz
