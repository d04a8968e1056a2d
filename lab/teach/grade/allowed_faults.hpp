// In a puzzle, the exercise's faults stay, and further ones are those of its fault model.
#pragma once

#include "lab/teach/exercise/exercise.hpp"

namespace lockstep::grading {

/// Empty: they are, or the exercise is no puzzle.
std::string objection_to_faults(const Exercise& exercise, const Scenario& scenario);

}  // namespace lockstep::grading
