// The lab's feedback on a version of the open scenario: the grade of its exercise, computed in the background.
#pragma once

#include <memory>

#include "lab/report/exercise.hpp"
#include "lab/report/picture/recording.hpp"
#include "lab/teach/grade/grade.hpp"
#include "viz/rerun/latest.hpp"

namespace lockstep::viz {

/// What the scenario's file says about its exercise. Reading it takes no run.
struct ExerciseRules {
  bool is_set = false;  ///< false: the scenario has neither an exercise nor rules
  bool has_fault_model = false;
  std::string task{};
  std::vector<Change> answer{};
  std::vector<std::string> may_change{};  ///< as stated
  /// Top-level settings as the file has them, where the answer does not fit the form that to_json() writes: that lists
  /// a population's members one by one, and spells out what follows from other settings. Null: the file has none.
  Json as_filed = Json::object();
};

/// Prepares `version` for a change at `pointer`: see ExerciseRules::as_filed. Settings that differ from `original`
/// stay.
void use_filed_form(const ExerciseRules& rules, std::string_view pointer, const Json& original, Json& version);

struct Review {
  Judgement judgement;
  bool is_fix = false;
  std::string sentence{};                ///< of a grade that is no pass
  std::optional<Json> counterexample{};  ///< if that is another run than the one that was graded
};

class Reviewer {
 public:
  /// `original` stands in for the file if there is none. `baseline`: the checks that its run violates.
  void open(const std::string& file, const Json& original, std::vector<Check> baseline);
  const ExerciseRules& rules() const { return rules_; }
  /// Read at the first need, which takes a few runs. nullptr: none is set, or it cannot be run.
  std::shared_ptr<const grading::Exercise> exercise();

  /// Drops the last review, and begins that of this version, whose run is `shown`.
  void start(Json version, std::shared_ptr<const picture::Recording> shown);
  void cancel();
  /// Begins to work out what is graded.
  void ask_for_goal();
  /// Takes over what is finished.
  void pump();
  bool is_busy() const { return grader_.is_pending() || goal_writer_.is_pending(); }

  const std::optional<Review>& review() const { return review_; }
  /// Empty: not yet asked for, or not yet there.
  const std::vector<std::string>& goal() const { return goal_; }

 private:
  class Source;

  ExerciseRules rules_;
  std::shared_ptr<Source> source_;
  std::vector<Check> baseline_;
  std::optional<Review> review_;
  std::vector<std::string> goal_;
  Latest<Review> grader_;
  Latest<std::vector<std::string>> goal_writer_;
};

}  // namespace lockstep::viz
