// What can be said of a solution without a search. `run --with` goes by this, and `grade` begins with it.
#pragma once

#include <optional>
#include <string>

#include "lab/analysis/verdict.hpp"
#include "lab/report/exercise.hpp"
#include "lab/teach/exercise/exercise.hpp"

namespace lockstep::grading {

/// Whether an exercise can be graded, and its own answer solves it.
struct ExerciseCheck {
  analysis::TestResult result = analysis::TestResult::held;
  std::vector<std::string> sentences{};
};

// An objection is a phrase without a full stop; empty: there is none. `scenario` was read from `values`.

/// Needs no run.
std::string objection_to_changes(const Exercise& exercise, const Json& values, const Scenario& scenario);

/// Errors: RunError, since the lock is run again without faults.
std::string objection_to_run(const Exercise& exercise, const Scenario& scenario, const Run& run);

/// "lost_update: alice overwrote ..."
std::string violation_text(const Violation& violation);

bool is_praise(const Judgement& judgement);

/// What to tell a student instead of `by_outcome`, which knows no rules. It is praise only if the run meets the rules,
/// and never where the exercise has a fault model or could not be read.
Judgement feedback(const std::optional<Exercise>& exercise, Json values, Scenario scenario, const Run& run,
                   const Judgement& by_outcome);

}  // namespace lockstep::grading
