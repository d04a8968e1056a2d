// Whether an exercise with a fault model can be solved, for its author.
#pragma once

#include <string>
#include <vector>

#include "lab/teach/exercise/assessment.hpp"
#include "lab/teach/exercise/exercise.hpp"

namespace lockstep::grading {

/// Sentences: the fault model is wrong, the answer does not pass `grade`, or a server forgets what no lock can do
/// without. Needs: the exercise has a fault model.
ExerciseCheck doubts_about_fault_model(const Exercise& exercise);

}  // namespace lockstep::grading
