// A puzzle: an exercise in which the student causes a failure with the faults of its fault model, and then picks a fix.
// docs/guides/courses.md defines the format.
#pragma once

#include <memory>

#include "lab/report/picture/recording.hpp"
#include "lab/search/explore/menu.hpp"
#include "lab/teach/exercise/exercise.hpp"

namespace lockstep::course {

struct Fix {
  std::string label, why;
  bool is_right = false;
  Scenario scenario;
};

struct Puzzle {
  grading::Exercise exercise;
  explore::Menu moves;
  std::string hint, why;
  std::vector<Fix> fixes;
  Json fixes_file;  ///< as read

  const std::string& name() const { return exercise.scenario.name; }
  /// When the run has reached the goal. Nothing: it does not.
  std::optional<TrueTime> reached_at(const picture::Recording& recording) const;
};

struct ReadPuzzle {
  std::shared_ptr<const Puzzle> puzzle;
  std::string problems;  ///< as people read them
};

/// Whether a scenario's values ask for a failure, and name the faults for it.
bool is_puzzle(const Json& values);
/// With NAME.fixes.json, if that is beside it.
ReadPuzzle read_puzzle(const std::string& file);

/// A line for each thing that is not as the puzzle says. It searches with up to `max_faults` of the puzzle's moves.
std::string mistakes_of(const Puzzle& puzzle);

}  // namespace lockstep::course
