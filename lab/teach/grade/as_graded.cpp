#include "lab/teach/grade/as_graded.hpp"

#include <algorithm>

#include "lab/input/units.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/write.hpp"
#include "lab/search/explore/result.hpp"
#include "lab/teach/grade/contract_rules.hpp"
#include "lab/teach/grade/lock_change.hpp"

namespace lockstep::grading {
namespace {

bool is_counterexample(const Exercise& exercise, const Scenario& scenario) {
  const auto has_marks = [](const Scenario& one) {
    return one.is_counterexample || std::any_of(one.faults.begin(), one.faults.end(), explore::is_injected);
  };
  const bool may_add_faults = !exercise.is_fix && may_be_changed(exercise, "/faults");
  return has_marks(scenario) && !has_marks(exercise.scenario) && !may_add_faults;
}

/// What a search varies is the exercise's again, except where the student may change it.
Json without_search(const Exercise& exercise, Scenario scenario) {
  std::erase_if(scenario.faults, explore::is_injected);
  const Json submitted = to_json(scenario), original = to_json(with_lock_of(exercise, scenario).scenario);
  Json values = submitted;
  for (const char* key : {"faults", "clients", "populations", "network", "seed", "duration", "choices", "bounds"}) {
    values.erase(key);
    if (original.contains(key)) values[key] = original[key];
  }
  for (const std::string& pointer : exercise.may_change) {
    try {
      if (const Json::json_pointer at(pointer); submitted.contains(at)) make_change({pointer, submitted[at]}, values);
    } catch (const Json::exception&) {
      continue;  // a pointer that names nothing
    }
  }
  return values;
}

}  // namespace

Submission as_graded(const Exercise& exercise, Submission submission) {
  const auto adopt = [&](Json values) {
    Submission changed = submission_from_values(exercise, std::move(values), submission.scenario->file);
    if (changed.scenario) submission = std::move(changed);
  };
  if (is_counterexample(exercise, *submission.scenario)) adopt(without_search(exercise, *submission.scenario));
  if (exercise.is_fix && submission.scenario->duration > exercise.scenario.duration &&
      !may_be_changed(exercise, "/duration")) {
    Json values = submission.values;
    values["duration"] = exercise.values.value("duration", Json(format_duration(exercise.scenario.duration)));
    adopt(std::move(values));
  }
  if (may_be_changed(exercise, "/algorithm/name"))
    if (std::optional<Json> values = with_triggers_following(exercise, submission.values, *submission.scenario))
      adopt(std::move(*values));
  return submission;
}

Exercise with_lock_of(const Exercise& exercise, const Scenario& submitted) {
  if (submitted.algorithm.name == exercise.scenario.algorithm.name || !may_be_changed(exercise, "/algorithm/name"))
    return exercise;
  Exercise changed = exercise;
  changed.values = has_lua_lock(submitted)
                       ? with_triggers_following(exercise, exercise.values, submitted).value_or(exercise.values)
                       : exercise_with_lock(exercise, submitted.algorithm.name);
  const std::string& file = exercise.scenario.file;
  if (ReadResult read = read_scenario_json(changed.values, file, directory_of(file)); read.scenario)
    changed.scenario = std::move(*read.scenario);
  return changed;
}

}  // namespace lockstep::grading
