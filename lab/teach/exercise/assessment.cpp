#include "lab/teach/exercise/assessment.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "algorithms/user/user_locks.hpp"
#include "lab/analysis/run_expectations.hpp"
#include "lab/analysis/test_verdict.hpp"
#include "lab/analysis/verdict.hpp"
#include "lab/scenario/program_name.hpp"
#include "lab/scenario/variation.hpp"
#include "lab/teach/exercise/changes.hpp"
#include "lab/teach/exercise/duties.hpp"

namespace lockstep::grading {
namespace {

template <class Predicate>
bool has_lock(const Scenario& scenario, Predicate is_it) {
  return is_it(scenario.algorithm) ||
         std::any_of(scenario.clients.begin(), scenario.clients.end(),
                     [&](const ClientSpec& client) { return is_it(scenario.algorithm_of(client)); });
}

const Violation* first_of(const std::vector<Check>& checks, const Run& run) {
  const auto found = std::find_if(run.violations.begin(), run.violations.end(), [&checks](const Violation& one) {
    return std::find(checks.begin(), checks.end(), one.check) != checks.end();
  });
  return found == run.violations.end() ? nullptr : &*found;
}

std::string missed_goal(const Exercise& exercise, const Scenario& scenario, const Run& run) {
  if (const Violation* violation = first_of(exercise.goal.never, run)) return violation_text(*violation);
  if (!exercise.any_of.empty() && first_of(exercise.any_of, run) == nullptr)
    return run.violations.empty() ? "no check is violated" : "the data is not corrupted";
  Scenario with_goal = scenario;
  with_goal.expect = exercise.goal;
  // The author has chosen the bounds of waits for the run's own length, unless the goal says otherwise.
  if (!exercise.is_goal_stated) std::erase_if(with_goal.expect.never, is_liveness);
  const Metrics metrics(run, with_goal);
  analysis::Verdict verdict = analysis::verdict_of(with_goal, run);
  // A failure has to be in the run that the student shows, but a fix must also last beyond its end.
  auto [judged, caveats] = exercise.is_fix ? analysis::expectations_of(with_goal, run, metrics, verdict)
                                           : analysis::RunExpectations{judge(with_goal, run, metrics), {}};
  if (exercise.is_goal_tested) {
    for (JudgedExpectation& one : judged) one.was_exercised = true;
    caveats.clear();
  }
  for (const analysis::TestCase& one : analysis::decide(judged, caveats, {}, exercise.goal, {}).cases)
    if (one.status >= analysis::TestCase::Status::not_tested) return one.message;
  return "";
}

/// A lease that claims to be over at once overlaps no other, and makes a careful client do nothing.
bool understates_validity(const Exercise& exercise, const Scenario& scenario) {
  if (!has_lock(scenario, [](const LockOptions& lock) { return lua_source_of(lock) != nullptr; })) return false;
  const auto lapses_without_faults = [&exercise](Scenario calm) {
    calm.faults.clear();
    return activity_of(run(calm, {.events_max = exercise.events_max})).lapses;
  };
  const std::size_t lapses = lapses_without_faults(scenario);
  return lapses > 0 && lapses > lapses_without_faults(exercise.scenario);
}

}  // namespace

std::string objection_to_changes(const Exercise& exercise, const Json& values, const Scenario& scenario) {
  if (has_lock(scenario, [](const LockOptions& lock) { return lock.name == command_algorithm; }))
    return "a lock in another program is not graded";
  const std::string pointer = forbidden_change(exercise, values, scenario);
  // Naming a script sets the name, which the student has not typed.
  if (pointer == "/algorithm/name" && lua_source_of(scenario.algorithm) != nullptr)
    return fmt::format("it allows no Lua lock, since {} may not be changed, only {}", pointer,
                       fmt::join(exercise.may_change, ", "));
  if (!pointer.empty())
    return fmt::format("{} may not be changed, only {}", pointer, fmt::join(exercise.may_change, ", "));
  if (!exercise.is_fix) return "";
  if (scenario.duration < exercise.scenario.duration) return "the run is shorter than the exercise's";
  if (scenario.faults.size() < exercise.faults_min) return "a fault of the exercise was removed";
  return missing_work(exercise, scenario);
}

std::string objection_to_run(const Exercise& exercise, const Scenario& scenario, const Run& run) {
  if (run.counters.events > exercise.events_max)
    return fmt::format("the run takes over {} events", exercise.events_max);
  if (std::string missed = missed_goal(exercise, scenario, run); !missed.empty() || !exercise.is_fix) return missed;
  if (run.trace.end().since_zero() < scenario.duration) return "the run was cut short";
  if (std::string missing = missing_activity(activity_of(run), exercise.activity); !missing.empty()) return missing;
  if (const std::optional<analysis::NoProgress> found = analysis::find_no_progress(scenario)) return found->what;
  if (idle_faults(exercise, scenario, run).size() > exercise.idle_faults_max)
    return "a fault of the exercise does not fire while the clients are at work";
  if (const std::optional<Unfinished> found = unfinished_client(exercise, scenario, run, false)) return found->what;
  const bool checks_tokens = std::any_of(scenario.stores.begin(), scenario.stores.end(),
                                         [](const StoreSpec& store) { return store.checks_fencing_token; });
  if (exercise.is_goal_stated && checks_tokens && !analysis::Observations(run).has(analysis::Observation::token) &&
      std::count(exercise.goal.never.begin(), exercise.goal.never.end(), Check::token_order) > 0)
    return "no fencing token was issued";
  return understates_validity(exercise, scenario)
             ? "without any fault, a lease ends during the critical section: valid_until is too early"
             : "";
}

std::string violation_text(const Violation& violation) {
  const std::string& text = violation.text;
  return fmt::format("{}: {}", name_of(violation.check), text.substr(0, text.size() - (text.ends_with('.') ? 1 : 0)));
}

bool is_praise(const Judgement& judgement) {
  return judgement.result == Judgement::Result::mended || judgement.result == Judgement::Result::broken;
}

Judgement feedback(const std::optional<Exercise>& exercise, Json values, Scenario scenario, const Run& run,
                   const Judgement& by_outcome) {
  using Result = Judgement::Result;
  const analysis::Verdict verdict = analysis::verdict_of(scenario, run);
  const auto around_conclusion = [&verdict](Result result, const std::string& before = "",
                                            const std::string& after = "") {
    return Judgement{result, before + verdict.conclusion + after, before + verdict.brief_conclusion + after};
  };
  const Result neutral = verdict.passed() ? Result::holds : Result::same;
  if (!exercise) return around_conclusion(neutral);
  if (!exercise->is_goal_stated && !is_praise(by_outcome)) return by_outcome;
  if (run.seed != scenario.seed) values["seed"] = scenario.seed = run.seed;
  std::string objection = objection_to_changes(*exercise, values, scenario);
  try {
    if (objection.empty()) objection = objection_to_run(*exercise, scenario, run);
  } catch (const RunError& error) {
    objection = error.what();
  }
  if (!objection.empty() && exercise->scenario.exercise.empty() && !states_rules(exercise->values))
    return around_conclusion(neutral);  // nobody set a task
  if (!objection.empty())
    return around_conclusion(Result::same, "", " This does not solve the exercise: " + objection + ".");
  if (!exercise->fault_model.empty()) {
    const std::string command = fmt::format("{} grade {} FILE", program_name(), shell_word(exercise->scenario.file));
    Judgement judgement =
        around_conclusion(neutral, "",
                          (exercise->is_fix ? " This is one run. To test the exercise's fault model: "
                                            : " That is the goal. To check that these faults are allowed: ") +
                              command);
    judgement.command = command;
    return judgement;
  }
  if (!exercise->is_goal_stated) return by_outcome;
  if (!exercise->is_fix) return around_conclusion(Result::broken, "You have solved the exercise. ");
  return around_conclusion(Result::mended, "You have met the goal in this run. ");
}

}  // namespace lockstep::grading
