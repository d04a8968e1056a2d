#include "lab/teach/grade/solvable.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "lab/search/explore/menu.hpp"
#include "lab/teach/grade/grade.hpp"

namespace lockstep::grading {
namespace {

/// Whether the model may crash the only server while a lock is held, and it then comes back empty at once.
bool loses_held_locks(const Exercise& exercise) {
  const std::vector<Check>& never = exercise.goal.never;
  Scenario probe = exercise.scenario;
  if (probe.nodes.size() != 1 || std::none_of(never.begin(), never.end(), [](Check check) {
        return check == Check::lease_overlap || check == Check::mutual_exclusion || check == Check::lost_update;
      }))
    return false;
  std::vector<std::string> checked_before;
  const explore::Menu menu = explore::parse_menu(exercise.fault_model, checked_before);
  for (const FaultKind kind : {FaultKind::crash, FaultKind::power_loss}) {
    probe.faults = {{.name = "probe",
                     .when = TriggerSpec{.fact = FactKind::granted},
                     .kind = kind,
                     .processes = {probe.nodes.front().name},
                     .lasts = Distribution::constant(1ms)}};
    if (!explore::is_on_menu(probe.faults.front(), menu, probe)) continue;
    const Run seen = run(probe);
    for (const Fact& fact : seen.trace.facts())
      if (fact.kind == FactKind::restarted && fact.outcome == Outcome::no && fact.at < seen.fault_begins.front() + 1s)
        return true;
  }
  return false;
}

}  // namespace

ExerciseCheck doubts_about_fault_model(const Exercise& exercise) {
  std::vector<std::string> doubts;
  for (const Problem& problem : problems_of_fault_model(exercise))
    doubts.push_back(fmt::format("The exercise cannot be graded: {} {}.", problem.pointer, message_of(problem)));
  if (!doubts.empty()) return {analysis::TestResult::not_tested, doubts};
  if (exercise.answer) {
    const Grade own =
        grade(exercise, submission_from_values(exercise, exercise.answer->values, exercise.scenario.file));
    if (own.result == Grade::Result::pass) return {};
    doubts.push_back("The exercise's own answer does not solve it. " + own.sentence);
  }
  if (loses_held_locks(exercise))
    doubts.push_back(fmt::format(
        "The fault model also crashes {}, which restarts without its keys, so that any lock can have two holders. Give "
        "it persistence, or write \"crash@clients\".",
        exercise.scenario.nodes.front().name));
  return {exercise.answer ? analysis::TestResult::failed : analysis::TestResult::held, doubts};
}

}  // namespace lockstep::grading
