// The rules of an exercise: what the lecturer's file states, and what follows from its answer where it is silent.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/story/format/json_text.hpp"
#include "sim/story/run.hpp"

namespace lockstep::grading {

/// The work that a run gets done. A fix must not buy safety with it.
struct Activity {
  std::size_t clients = 0;  ///< that acquired a lock
  std::size_t locks = 0;    ///< that were acquired
  std::size_t writes = 0;   ///< that a store accepted
  std::size_t lapses = 0;   ///< critical sections that outlasted the validity that the lock claimed
};
Activity activity_of(const Run& run);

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
