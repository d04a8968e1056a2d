#include "lab/teach/course/puzzle.hpp"

#include <fmt/format.h>

#include <filesystem>

#include "lab/report/stage/moment.hpp"
#include "lab/report/table.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/link/untrusted.hpp"
#include "lab/search/explore/explore.hpp"
#include "lab/teach/course/fields.hpp"
#include "lab/teach/exercise/assessment.hpp"
#include "lab/teach/schedule/moves.hpp"
#include "sim/kernel/phrases.hpp"

namespace lockstep::course {
namespace {

constexpr std::size_t fixes_max = 6;

void read_fix(const JsonCursor& at, Puzzle& puzzle) {
  const Fields fields(at, {"label", "with"}, {"why", "why_not"});
  const bool is_right = fields.find("why").has_value();
  if (at.is_object() && is_right == fields.find("why_not").has_value())
    at.complain(R"(needs either "why", if the fix is right, or "why_not")");
  const std::optional<JsonCursor> with = fields.find("with");
  if (!with) return;
  Json values = puzzle.exercise.values;
  for (const JsonCursor::Member& change : with->members().value_or(std::vector<JsonCursor::Member>()))
    if (const std::optional<Problem> problem = make_change({change.key, change.value.value()}, values))
      change.value.complain(message_of(*problem));
  if (const std::string named = named_file(values); !named.empty())
    return with->complain(named + " names a file; write Lua as an array of lines");
  ReadResult read = read_scenario_json(values, puzzle.exercise.scenario.file, "");
  for (const Problem& problem : read.problems) with->complain("makes " + problem.pointer + ' ' + message_of(problem));
  if (read.scenario)
    puzzle.fixes.push_back(
        {fields.text("label"), fields.text(is_right ? "why" : "why_not"), is_right, std::move(*read.scenario)});
}

std::vector<Problem> read_fixes(const std::string& file, Puzzle& puzzle) {
  ReadValues read = read_values_of_file(file);
  if (!read.json) return read.problems;
  puzzle.fixes_file = std::move(*read.json);
  Problems problems;
  const Fields fields(JsonCursor(puzzle.fixes_file, "", problems), {}, {"hint", "why", "fixes"});
  puzzle.hint = fields.text("hint");
  puzzle.why = fields.text("why");
  const std::vector<JsonCursor> fixes = fields.elements("fixes");
  if (fixes.size() > fixes_max) return {{"/fixes", "", fmt::format("has more than {} fixes", fixes_max), ""}};
  for (const JsonCursor& fix : fixes) read_fix(fix, puzzle);
  if (problems.empty() && !fixes.empty() &&
      std::none_of(puzzle.fixes.begin(), puzzle.fixes.end(), [](const Fix& fix) { return fix.is_right; }))
    problems.add({"/fixes", "", R"(has no right fix, which is one with "why")", ""});
  return problems.take();
}

std::vector<Problem> read_moves(Puzzle& puzzle) {
  const grading::Exercise& exercise = puzzle.exercise;
  std::vector<std::string> sentences;
  puzzle.moves = explore::parse_menu(exercise.fault_model, sentences);
  for (std::string& sentence : explore::unknown_targets(puzzle.moves, exercise.scenario))
    sentences.push_back(std::move(sentence));
  for (const explore::MenuItem& item : puzzle.moves)
    if (schedule::words_for(item).empty())
      sentences.push_back(
          fmt::format("{} is no move; those are stall, loss, pause, crash, partition and step_clock", item.name));
  std::vector<Problem> problems;
  problems.reserve(sentences.size() + 1);
  for (std::string& sentence : sentences) problems.push_back({"/fault_model", "", std::move(sentence), ""});
  if (!grading::may_be_changed(exercise, "/faults")) problems.push_back({"/may_change", "", R"(lacks "/faults")", ""});
  return problems;
}

explore::Result search_with_moves(const Puzzle& puzzle, const Scenario& scenario) {
  explore::Options options{.menu = puzzle.moves, .max_faults = puzzle.exercise.max_faults};
  for (const Check check : puzzle.exercise.goal.sometimes) options.checks.set(static_cast<std::size_t>(check));
  options.horizon = scenario.duration;
  options.timing = explore::fixed_timing;
  options.finishes = options.compares = false;
  options.stops_at_first = true;
  return explore::search(scenario, options);
}

}  // namespace

std::optional<TrueTime> Puzzle::reached_at(const picture::Recording& recording) const {
  if (!grading::objection_to_run(exercise, recording.scenario, recording.run).empty()) return std::nullopt;
  TrueTime last;
  for (const Check check : exercise.goal.sometimes) {
    TrueTime first = TrueTime::max();
    for (const Violation& violation : recording.run.violations)
      if (violation.check == check) first = std::min(first, stage::onset_of(recording, violation).at);
    last = std::max(last, first);
  }
  return last;
}

bool is_puzzle(const Json& values) {
  const Json::json_pointer goal("/goal/sometimes");
  return values.contains("fault_model") && values.contains(goal) && !values.at(goal).empty();
}

ReadPuzzle read_puzzle(const std::string& file) {
  grading::ReadExercise read = grading::read_exercise(file);
  if (read.exercise && !is_puzzle(read.exercise->values))
    read.problems = {{"", "", R"(is no puzzle: it needs a "goal" with "sometimes", and a "fault_model")", ""}};
  if (!read.exercise || !read.problems.empty()) return {nullptr, format_problems(file, read.problems)};
  Puzzle puzzle{.exercise = std::move(*read.exercise), .fixes_file = Json::object()};
  std::string text;
  if (const std::vector<Problem> problems = read_moves(puzzle); !problems.empty())
    text = format_problems(file, problems);
  const std::string fixes = std::filesystem::path(file).replace_extension(".fixes.json").string();
  if (std::error_code error; std::filesystem::exists(fixes, error))
    if (const std::vector<Problem> problems = read_fixes(fixes, puzzle); !problems.empty())
      text += format_problems(fixes, problems);
  return {text.empty() ? std::make_shared<const Puzzle>(std::move(puzzle)) : nullptr, text};
}

std::string mistakes_of(const Puzzle& puzzle) {
  const std::string limit = counted(puzzle.exercise.max_faults, "fault");
  std::string text;
  const auto add = [&](const std::string& line) { text += plain(puzzle.name() + ": " + line) + '\n'; };
  try {
    if (puzzle.reached_at(*picture::record(puzzle.exercise.scenario))) add("it is solved without a move");
    if (search_with_moves(puzzle, puzzle.exercise.scenario).violations() == 0)
      add(fmt::format("the search finds no solution with {} (max_faults)", limit));
    for (const Fix& fix : puzzle.fixes) {
      const explore::Result result = search_with_moves(puzzle, fix.scenario);
      const std::string name = fmt::format("the {} fix {}", fix.is_right ? "right" : "wrong", quote(fix.label));
      if (fix.is_right && !result.no_progress.empty())
        add(fmt::format("{} blocks its clients: {}", name, result.no_progress));
      else if (fix.is_right == (result.violations() > 0))
        add(fmt::format("{} {} with up to {}", name, fix.is_right ? "fails" : "holds", limit));
      else if (fix.is_right && !result.is_complete(puzzle.exercise.max_faults))
        add(fmt::format("the search of {} is incomplete", name));
    }
  } catch (const RunError& error) {
    add(error.what());
  }
  return text;
}

}  // namespace lockstep::course
