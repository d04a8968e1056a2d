// The rules of an exercise: what the lecturer's file states, and what follows from its answer where it is silent.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/analysis/progress.hpp"
#include "sim/story/format/json_text.hpp"
#include "sim/story/run.hpp"

namespace lockstep::grading {

using analysis::Activity;
using analysis::activity_of;

struct Exercise {
  Json values;  ///< of the file, with its Lua scripts
  Scenario scenario;

  bool is_fix = true;           ///< false: the student has to cause a failure
  bool is_goal_stated = false;  ///< false: it is derived
  Expectations goal;
  std::vector<Check> any_of;  ///< unless empty, one of these must be violated
  std::vector<std::string> may_change;
  std::string fault_model;  ///< a menu of the search; empty: only the scenario's own faults
  std::size_t max_faults = 1;

  Activity activity;  ///< the lesser of the scenario's and its answer's
  std::size_t faults_min = 0;
  std::uint64_t events_max = 0;  ///< of a submission's run
};

struct ReadExercise {
  std::optional<Exercise> exercise;
  std::vector<Problem> problems;
};

/// Any scenario file is an exercise. This runs it, and its answer.
ReadExercise read_exercise(const std::string& path);

/// Whether a scenario's values have a goal, allowed changes or a fault model of their own.
bool states_rules(const Json& values);

/// "Goal: no lost_update. May change: /algorithm/ttl. Fault model: ..."
std::string rules_text(const Exercise& exercise);

}  // namespace lockstep::grading
