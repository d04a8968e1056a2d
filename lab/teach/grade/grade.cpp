#include "lab/teach/grade/grade.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "lab/scenario/format/write.hpp"
#include "lab/search/explore/explore.hpp"
#include "lab/teach/exercise/assessment.hpp"
#include "lab/teach/exercise/changes.hpp"
#include "lab/teach/grade/allowed_faults.hpp"
#include "lab/teach/grade/as_graded.hpp"
#include "lab/teach/grade/contract_rules.hpp"
#include "lab/teach/grade/feedback.hpp"
#include "lab/teach/grade/plain_words.hpp"
#include "lab/teach/grade/simplify.hpp"
#include "lab/teach/grade/variants.hpp"
#include "sim/kernel/defect.hpp"
#include "sim/kernel/phrases.hpp"

namespace lockstep::grading {
namespace {

/// For the student, so without the answer.
Json counterexample_of(Scenario scenario) {
  scenario.title = std::string(counterexample_title) + scenario.name;
  scenario.is_counterexample = true;
  scenario.question = scenario.lesson = scenario.exercise = scenario.answer = "";
  scenario.expect = {};
  return to_json(scenario);
}

std::optional<Objection> objection_to_edits(const Exercise& exercise, const Json& values, const Scenario& scenario) {
  const Exercise adapted = with_lock_of(exercise, scenario);
  std::string reason = objection_to_changes(adapted, values, scenario);
  if (reason.empty()) reason = objection_to_faults(exercise, scenario);
  if (reason.empty()) return std::nullopt;
  Objection objection{"", reason, reason, std::nullopt, false};
  if (const std::string pointer = forbidden_change(adapted, values, scenario); !pointer.empty()) {
    std::vector<std::string> allowed;
    for (const std::string& one : exercise.may_change) allowed.push_back(plain_setting(one, exercise.scenario));
    objection.missed =
        fmt::format("this exercise does not let you change {}. You may change {}",
                    plain_setting(pointer, exercise.scenario), allowed.empty() ? "nothing" : in_a_row(allowed));
  }
  return objection;
}

std::optional<Objection> objection_to(const Exercise& exercise, const Json& values, const Scenario& scenario,
                                      Effort& effort) {
  if (std::optional<Objection> found = objection_to_edits(exercise, values, scenario)) return found;
  effort.count_run();
  effort.contract = contract_for(exercise, scenario);
  std::optional<Objection> found =
      objection_to_own_run(exercise, effort.contract, scenario, run(scenario, {.events_max = exercise.events_max}));
  if (found && exercise.is_fix) return without_needless_faults(exercise, effort.contract, std::move(*found), scenario);
  if (!found && exercise.is_fix) found = failing_variant(exercise, scenario, effort);
  return found;
}

Objection error_of(std::string reason, std::string_view lead, std::optional<Scenario> shown_by = std::nullopt) {
  std::string missed = fmt::format("{}: {}", lead, reason);
  return {"", std::move(reason), std::move(missed), std::move(shown_by), false, Grade::Result::error};
}

}  // namespace

Grade grade(const Exercise& exercise, const std::function<Submission()>& read, const GradeOptions& options) {
  const DefectsThrow defects_throw;
  Effort effort(options);
  Submission submission;
  std::optional<Objection> objection;
  try {
    submission = read();
    if (submission.scenario) submission = as_graded(exercise, std::move(submission));
    objection = submission.scenario ? objection_to(exercise, submission.values, *submission.scenario, effort)
                                    : error_of(submission.problem, "this cannot be read");
    if (!submission.scenario && !submission.lua_problem.empty())
      objection->missed = "the Lua code " + submission.lua_problem;
  } catch (const std::exception& error) {
    const bool is_students = dynamic_cast<const RunError*>(&error) != nullptr;
    objection = error_of(error.what(), is_students ? "the run stops with an error" : "the simulator has failed",
                         submission.scenario);
    if (!is_students) objection->result = Grade::Result::defect;
  }
  // The run that was cut short says nothing about the lock, and would not fail if it were replayed.
  if (effort.computes_too_much())
    objection = error_of(fmt::format("the lock computes too much: over {} million Lua steps in all, plus {} per run",
                                     Effort::lua_steps_at_first / 1'000'000, Effort::lua_steps_per_run),
                         "it cannot be tested");
  if (effort.is_stopped()) objection = error_of("it was stopped", "there is no grade");
  Grade outcome{.runs = effort.runs(), .is_stopped = effort.is_stopped()};
  if (!objection) return outcome;
  outcome.result = objection->result;
  outcome.sentence =
      sentence_for(*objection, submission.scenario ? &*submission.scenario : nullptr, 20 * exercise.events_max);
  outcome.reason = std::move(objection->reason);
  if (objection->shown_by) outcome.counterexample = counterexample_of(std::move(*objection->shown_by));
  return outcome;
}

std::vector<Problem> problems_of_fault_model(const Exercise& exercise) {
  if (exercise.fault_model.empty()) return {};
  std::vector<std::string> sentences;
  explore::Options options{.menu = explore::parse_menu(exercise.fault_model, sentences), .max_faults = 0};
  options.finishes = options.compares = false;
  options.timing = explore::fixed_timing;
  if (sentences.empty() && explore::search(exercise.scenario, options).menu.empty())
    sentences.emplace_back("none of these faults fits the scenario");
  std::vector<Problem> problems;
  problems.reserve(sentences.size());
  for (std::string& sentence : sentences) problems.push_back({"/fault_model", "", std::move(sentence), ""});
  return problems;
}

Grade grade(const Exercise& exercise, const std::string& path) {
  return grade(exercise, [&] { return read_submission(exercise, path); });
}

Grade grade(const Exercise& exercise, Submission submission, const GradeOptions& options) {
  return grade(
      exercise, [&submission] { return std::move(submission); }, options);
}

}  // namespace lockstep::grading
