// `lockstep check`: every problem of every file is reported. Only an exercise is run, to see that its answer solves it.
#include "lab/analysis/caveats.hpp"
#include "lab/analysis/unused_parts.hpp"
#include "cli/check.hpp"

#include <CLI/CLI.hpp>
#include <filesystem>
#include <memory>
#include <ostream>
#include <set>

#include "cli/common/commands.hpp"
#include "cli/common/scenario_files.hpp"
#include "lab/report/table.hpp"
#include "lab/scenario/format/warnings.hpp"
#include "lab/scenario/run_stop.hpp"
#include "lab/sweep/engine/experiment.hpp"
#include "lab/teach/exercise/assessment.hpp"

namespace lockstep {
namespace {

constexpr const char* check_examples =
    "Examples:\n"
    "  lockstep check my-scenario.json\n"
    "  lockstep check scenarios/\n\n"
    "Exit status: 0 all can be used, 1 an exercise's own answer fails, 2 a file is invalid or cannot be used.";

using analysis::TestResult;

grading::ExerciseCheck check_exercise(const std::string& file, const Scenario& scenario, FaultModelCheck search) {
  Json values = read_values_of_file(file).json.value_or(Json::object());
  const bool has_answer = !grading::changes_in(scenario.answer).empty();
  if (!has_answer && !values.contains("fault_model")) return {};
  const grading::ReadExercise read = grading::read_exercise(std::move(values), file);
  if (!read.exercise)
    return {TestResult::not_tested, {"The exercise cannot be graded: " + read.problems.front().pointer + ' ' + message_of(read.problems.front()) + '.'}};
  const grading::Exercise& exercise = *read.exercise;
  if (has_answer && !exercise.answer) return {TestResult::failed, {"The exercise's own answer does not give a valid scenario."}};
  try {
    if (!exercise.fault_model.empty() && search != nullptr) return search(exercise);
    if (!exercise.answer) return {};
    const grading::Answer& answer = *exercise.answer;
    std::string objection = grading::objection_to_changes(exercise, answer.values, answer.scenario);
    if (objection.empty()) objection = grading::objection_to_run(exercise, answer.scenario, run(answer.scenario));
    if (objection.empty()) return {};
    return {TestResult::failed, {"The exercise's own answer does not solve it: " + objection + '.'}};
  } catch (const RunError& error) {
    return {TestResult::not_tested, {std::string("The exercise cannot be run: ") + error.what() + '.'}};
  }
}

/// With a setting that the servers refuse, no lock is granted, and no run tests anything.
bool is_unusable(const Scenario& scenario) try {
  if (option_warnings(scenario).empty() || analysis::is_declared(scenario.expect, CaveatKind::no_grant)) return false;
  Scenario calm = scenario;
  calm.faults.clear();
  return analysis::Observations(run(calm, {.events_max = 1'000'000})).lacks_grant();
} catch (const RunError&) {
  return false;
}

void print_result(const std::string& file, TestResult result, const Console& console) {
  console.out << plain(file) << ": "
              << (result == TestResult::held ? styled(console, Style::good, "ok")
                                             : styled(console, Style::bad, result == TestResult::failed ? "FAILED" : "cannot be used"));
}

TestResult check_experiment(const PlannedExperiment& planned, const std::string& file, const Console& console) {
  console.out.flush();
  for (const std::string& problem : planned.problems) console.err << problem;
  if (!planned.problems.empty()) return TestResult::not_tested;
  const bool has_usable_point = !std::all_of(planned.points.begin(), planned.points.end(), [](const SweepPoint& one) { return is_unusable(one.scenario); });
  const TestResult result = has_usable_point ? TestResult::held : TestResult::not_tested;
  print_result(file, result, console);
  console.out << ", an experiment of " << planned.points.size() << " x " << planned.plan.runs << " runs\n";
  std::set<std::string> said, variants;  // each variant gets one run
  for (const SweepPoint& point : planned.points)
    for (const std::string& warning : variants.insert(point.variant).second ? analysis::setup_warnings(point.scenario) : warnings_of(point.scenario))
      if (said.insert(warning).second) console.out << "  " << plain(point.label) << ": " << warning << "\n";
  return result;
}

Json values_unless_piped(const std::string& file, const LockCommand& command = {}) {
  std::error_code error;
  return std::filesystem::is_regular_file(file, error) ? read_values_of_file(file, command).json.value_or(Json()) : Json();
}

int check_command(const std::vector<std::string>& paths, const CommandContext& context, FaultModelCheck search, ExperimentPlanner plan) {
  const Console& console = context.console;
  const FoundFiles found = find_scenarios(paths, context.program_folder);
  for (const std::string& file : found.files)
    if ((plan == nullptr && has_experiment(values_unless_piped(file))) ||
        (search == nullptr && values_unless_piped(file).contains("fault_model")))
      return needs_sweeps;
  bool all_sound = found.problems.empty(), has_wrong_answer = false;
  for (const std::string& warning : found.warnings) console.err << "lockstep check: warning: " << warning << "\n";
  for (const std::string& problem : found.problems) console.err << "lockstep check: " << problem << "\n";
  const RunStop long_runs(context.is_interrupted);
  for (const std::string& file : found.files) {
    RunStop::throw_if_wanted();
    const ReadResult result = read_scenario_file(file, context.lock_command());
    const Json values = values_unless_piped(file, context.lock_command());
    if (has_experiment(values)) {
      all_sound &= check_experiment(plan(values, file, context.lock_command()), file, console) == TestResult::held;
    } else if (result.scenario && result.problems.empty()) {
      grading::ExerciseCheck checked = check_exercise(file, *result.scenario, search);
      if (is_unusable(*result.scenario)) checked.result = TestResult::not_tested;
      all_sound &= checked.result != TestResult::not_tested;
      has_wrong_answer |= checked.result == TestResult::failed;
      print_result(file, checked.result, console);
      console.out << "\n";
      for (const std::string& sentence : checked.sentences) console.out << "  " << plain(sentence) << "\n";
      for (const std::string& warning : analysis::setup_warnings(*result.scenario)) console.out << "  " << warning << "\n";
    } else {
      all_sound = false;
      console.out.flush();  // so that both streams stay in order when they go to the same place
      console.err << format_problems(file, result.problems);
    }
  }
  return !all_sound ? bad_input : has_wrong_answer ? expectation_failed : as_expected;
}

}  // namespace

Action add_check_with(CLI::App& app, const CommandContext& context, FaultModelCheck search, ExperimentPlanner plan) {
  CLI::App* command = app.add_subcommand("check", "Validate scenario files, and their exercises' answers");
  command->footer(check_examples);
  auto paths = std::make_shared<std::vector<std::string>>();
  command->add_option("FILE", *paths, "Scenario files, folders of them, or names from the catalogue")
      ->required()
      ->type_name("");
  return [paths, context, search, plan] { return check_command(*paths, context, search, plan); };
}

}  // namespace lockstep
