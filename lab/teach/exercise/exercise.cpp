#include "lab/teach/exercise/exercise.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "algorithms/registry.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/spelling.hpp"
#include "lab/scenario/format/user_lock.hpp"
#include "lab/teach/exercise/assessment.hpp"
#include "lab/teach/exercise/changes.hpp"
#include "lab/teach/exercise/duties.hpp"
#include "sim/check/conclusion.hpp"

namespace lockstep::grading {
namespace {

constexpr std::uint64_t events_allowed = 100'000, events_factor = 20;
/// Of the exercise's own run and of its answer's. Grading keeps several whole traces at once.
constexpr std::uint64_t own_events_max = 3'000'000;

struct Solved {
  Json values;
  Scenario scenario;
  Run run;
};

std::optional<Solved> solved_by(const std::vector<Change>& changes, Json values, const std::string& path) {
  if (changes.empty()) return std::nullopt;
  for (const Change& change : changes)
    if (make_change(change, values)) return std::nullopt;
  embed_lua_files(values, directory_of(path));
  const ReadResult read = read_scenario_json(values, path, directory_of(path));
  if (!read.scenario) return std::nullopt;
  return Solved{std::move(values), *read.scenario, run(*read.scenario, {.events_max = own_events_max})};
}

/// The reverse of the scenario's outcome, as far as the answer gets.
void derive_goal(Exercise& exercise, const Run& unsolved, const std::optional<Solved>& solved) {
  const Harm before = harm_of(unsolved.violations);
  const Harm after = solved ? harm_of(solved->run.violations) : before;
  exercise.is_fix = before != Harm::none && after <= before;
  for (const std::size_t number : check_numbers()) {
    const auto check = static_cast<Check>(number);
    const bool may_remain = after == Harm::blemish && before == Harm::data && !is_about_data(check) &&
                            (violated_checks(unsolved) | violated_checks(solved->run))[number];
    if (exercise.is_fix && !may_remain) exercise.goal.never.push_back(check);
    if (!exercise.is_fix && (before == Harm::none || is_about_data(check))) exercise.any_of.push_back(check);
  }
}

void take_stated_goal(Exercise& exercise) {
  Json values = exercise.values;
  values["expect"] = exercise.values.at("goal");
  const std::string& path = exercise.scenario.file;
  if (const ReadResult read = read_scenario_json(values, path, directory_of(path)); read.scenario)
    exercise.goal = read.scenario->expect;
  exercise.is_goal_stated = true;
  exercise.is_fix = exercise.goal.sometimes.empty();
}

std::vector<std::string> allowed_pointers(const Exercise& exercise, const std::vector<Change>& answer) {
  std::vector<std::string> pointers;
  if (const auto stated = exercise.values.find("may_change"); stated != exercise.values.end()) {
    for (const Json& pointer : *stated) pointers.push_back(pointer.get<std::string>());
    return pointers;
  }
  pointers.reserve(answer.size());
  for (const Change& change : answer) pointers.push_back(change.pointer);
  const auto has = [&pointers](std::string_view one) { return std::count(pointers.begin(), pointers.end(), one) > 0; };
  // Renewal is the other way to make a lease last.
  if (exercise.is_fix && has("/algorithm/ttl") && !has("/algorithm/extension") &&
      find_algorithm(exercise.scenario.algorithm.name)->uses("extension"))
    pointers.emplace_back("/algorithm/extension");
  if (!pointers.empty()) return pointers;
  pointers = {"/algorithm", "/storage/checks_fencing_token"};
  if (!exercise.is_fix) pointers.insert(pointers.end(), {"/faults", "/network", "/nodes", "/seed"});
  return pointers;
}

void set_minimums(Exercise& exercise, const Run& unsolved, const std::optional<Solved>& solved) {
  exercise.activity = activity_of(unsolved);
  exercise.faults_min = exercise.scenario.faults.size();
  exercise.idle_faults_max = idle_faults(exercise, exercise.scenario, unsolved).size();
  std::uint64_t events = unsolved.counters.events;
  Duration duration = exercise.scenario.duration;
  if (solved) {
    exercise.answer = {solved->values, solved->scenario};
    exercise.idle_faults_max =
        std::max(exercise.idle_faults_max, idle_faults(exercise, solved->scenario, solved->run).size());
    duration = std::max(duration, solved->scenario.duration);
    const Activity other = activity_of(solved->run);
    exercise.activity.clients = std::min(exercise.activity.clients, other.clients);
    exercise.activity.locks = std::min(exercise.activity.locks, other.locks);
    exercise.activity.writes = std::min(exercise.activity.writes, other.writes);
    exercise.faults_min = std::min(exercise.faults_min, solved->scenario.faults.size());
    events = std::max(events, solved->run.counters.events);
  }
  exercise.events_max = std::max(events_allowed, events_factor * events);
  exercise.time_limit = std::chrono::ceil<std::chrono::minutes>(2 * duration + 2min);
  if (exercise.is_fix) exercise.excused = excused_clients(exercise);
}

std::string joined_names(const std::vector<Check>& checks) {
  std::string text;
  for (const Check check : checks) text += (text.empty() ? "" : ", ") + std::string(name_of(check));
  return text;
}

std::string never_text(const std::vector<Check>& never) {
  std::vector<Check> others;
  for (const std::size_t number : check_numbers())
    if (std::find(never.begin(), never.end(), static_cast<Check>(number)) == never.end())
      others.push_back(static_cast<Check>(number));
  if (others.empty()) return "no violation";
  return others.size() < never.size() ? "no violation other than " + joined_names(others) : "no " + joined_names(never);
}

}  // namespace

ReadExercise read_exercise(const std::string& path) {
  ReadValues values = read_values_of_file(path);
  if (!values.json) return {std::nullopt, std::move(values.problems)};
  return read_exercise(std::move(*values.json), path);
}

ReadExercise read_exercise(Json values, const std::string& path) {
  if (values.is_object()) embed_lua_files(values, directory_of(path));
  ReadResult read = read_scenario_json(values, path, directory_of(path));
  if (!read.scenario) return {std::nullopt, std::move(read.problems)};
  Exercise exercise;
  exercise.values = std::move(values);
  exercise.scenario = std::move(*read.scenario);
  exercise.fault_model = exercise.values.value("fault_model", "");
  exercise.max_faults = as_number(exercise.values.value("max_faults", Json(1))).get<std::size_t>();
  const std::vector<Change> answer = changes_in(exercise.scenario.answer);
  try {
    const Run unsolved = run(exercise.scenario, {.events_max = own_events_max});
    const std::optional<Solved> solved = solved_by(answer, exercise.values, path);
    if (exercise.values.contains("goal"))
      take_stated_goal(exercise);
    else
      derive_goal(exercise, unsolved, solved);
    set_minimums(exercise, unsolved, solved);
    exercise.may_change = allowed_pointers(exercise, answer);
    for (std::size_t i = 0; i < exercise.scenario.faults.size(); ++i)
      if (may_be_removed(exercise, i) && exercise.faults_min > 0) --exercise.faults_min;
    if (exercise.is_goal_stated && exercise.is_fix && exercise.fault_model.empty())
      exercise.is_goal_tested = !objection_to_run(exercise, exercise.scenario, unsolved).empty();
  } catch (const RunError& error) {
    return {std::nullopt, {{"", "", std::string("cannot be run: ") + error.what(), ""}}};
  }
  if (!exercise.fault_model.empty() && (exercise.is_fix ? exercise.goal.never : exercise.goal.sometimes).empty())
    return {std::nullopt, {{"/fault_model", "", R"(needs a "goal" with "never" or "sometimes")", ""}}};
  return {std::move(exercise), {}};
}

std::vector<Change> changes_in(const std::string& answer) {
  std::vector<Change> changes;
  for (std::size_t begin = answer.find_first_not_of("; "); begin < answer.size();) {
    const std::size_t end = std::min(answer.find(';', begin), answer.size());
    const std::size_t last = answer.find_last_not_of(' ', end - 1);
    const ParsedChange parsed = parse_change(answer.substr(begin, last + 1 - begin));
    if (!parsed.change) return {};
    changes.push_back(*parsed.change);
    begin = answer.find_first_not_of("; ", end);
  }
  return changes;
}

bool may_be_changed(const Exercise& exercise, std::string_view pointer) {
  return std::any_of(exercise.may_change.begin(), exercise.may_change.end(), [pointer](const std::string& allowed) {
    return pointer.starts_with(allowed) && (pointer.size() == allowed.size() || pointer[allowed.size()] == '/');
  });
}

bool states_rules(const Json& values) {
  return values.contains("goal") || values.contains("may_change") || values.contains("fault_model");
}

std::string rules_text(const Exercise& exercise) {
  std::vector<std::string> goal;
  if (!exercise.any_of.empty())
    goal.emplace_back(exercise.any_of.size() == check_numbers().size() ? "any violation" : "corrupted data");
  if (!exercise.goal.sometimes.empty()) goal.push_back("a violation of " + joined_names(exercise.goal.sometimes));
  if (!exercise.goal.never.empty()) goal.push_back(never_text(exercise.goal.never));
  for (const NumberExpectation& number : exercise.goal.numbers) goal.push_back(number.text);
  std::string text =
      fmt::format("Goal: {}. May change: {}.", fmt::join(goal, "; "), fmt::join(exercise.may_change, ", "));
  if (!exercise.fault_model.empty() && !exercise.is_fix)
    text += fmt::format(" Allowed faults: {}.", exercise.fault_model);
  else if (!exercise.fault_model.empty())
    text +=
        fmt::format(" Fault model: {} of {}.", exercise.max_faults == 1 ? "any one" : "any two", exercise.fault_model);
  else if (exercise.is_fix)
    text += " Fault model: only the scenario's own faults.";
  return text;
}

}  // namespace lockstep::grading
