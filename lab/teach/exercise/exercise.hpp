// The rules of an exercise: what the lecturer's file states, and what follows from its answer where it is silent.
#pragma once

#include <array>
#include <atomic>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "lab/analysis/progress.hpp"
#include "lab/input/json_text.hpp"
#include "lab/scenario/run.hpp"
#include "lab/scenario/variation.hpp"

namespace lockstep::grading {

using analysis::Activity;
using analysis::activity_of;

/// The exercise's scenario with the changes of its "answer".
struct Answer {
  Json values;
  Scenario scenario;
};

struct Exercise {
  Json values;  ///< of the file, with its Lua scripts
  Scenario scenario;

  bool is_fix = true;           ///< false: the student has to cause a failure
  bool is_goal_stated = false;  ///< false: it is derived
  /// The scenario itself is no solution, or a search tests the goal. So a solution need not exercise its checks.
  bool is_goal_tested = true;
  Expectations goal;
  std::vector<Check> any_of;  ///< unless empty, one of these must be violated
  std::vector<std::string> may_change;
  std::string fault_model;  ///< a menu of the search; empty: only the scenario's own faults
  std::size_t max_faults = 1;

  Activity activity;  ///< the lesser of the scenario's and its answer's
  std::size_t faults_min = 0;
  std::uint64_t events_max = 0;  ///< of a submission's run

  std::optional<Answer> answer{};
  Duration time_limit{0};              ///< by which the clients of a fix have to finish
  std::vector<std::string> excused{};  ///< clients that need not, sorted
  std::size_t idle_faults_max = 0;     ///< so many faults may fail to fire, as in the scenario or with its answer
  /// What lab/teach/grade/variants.hpp has found out about the answer; zero: nothing yet. Copies share it.
  std::shared_ptr<std::array<std::atomic<std::uint8_t>, 2>> known_scope =
      std::make_shared<std::array<std::atomic<std::uint8_t>, 2>>();
};

struct ReadExercise {
  std::optional<Exercise> exercise;
  std::vector<Problem> problems;
};

/// Any scenario file is an exercise. This runs it, and its answer.
ReadExercise read_exercise(const std::string& path);
/// The same of values that are already parsed. `path` names it, and files that it names are looked for beside that.
ReadExercise read_exercise(Json values, const std::string& path);

/// Whether the setting at this JSON pointer is one of those that may be changed, or below one.
bool may_be_changed(const Exercise& exercise, std::string_view pointer);

/// The changes of an "answer"; none, unless all of its text is in --with syntax: a file may have prose there.
std::vector<Change> changes_in(const std::string& answer);

/// Whether a scenario's values have a goal, allowed changes or a fault model of their own.
bool states_rules(const Json& values);

/// "Goal: no lost_update. May change: /algorithm/ttl. Fault model: ..."
std::string rules_text(const Exercise& exercise);

}  // namespace lockstep::grading
