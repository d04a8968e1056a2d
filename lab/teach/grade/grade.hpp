// One submission, judged by the lecturer's file. Work is bounded by runs and events, so a grade is the same everywhere.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "lab/teach/grade/submission.hpp"

namespace lockstep::grading {

struct Grade {
  enum class Result : std::uint8_t {
    pass,
    fail,   ///< it misses the goal, or breaks the rules
    error,  ///< it cannot be read or run to the end
    defect  ///< of the simulator: no verdict on the student
  };
  Result result = Result::pass;
  std::string reason;  ///< empty if it passes
  std::uint64_t runs = 0;
  std::optional<Json> counterexample;  ///< a scenario that shows the reason; nothing if none was run
  /// The reason for a beginner, in whole sentences: what was missed, and under which fault or timing. Empty if it
  /// passes.
  std::string sentence{};
  bool is_stopped = false;  ///< by GradeOptions::should_stop; the result is then `error`
};

/// Either may be empty. They are called between runs, and may let other tasks run on the thread.
struct GradeOptions {
  std::function<bool()> should_stop{};
  std::function<void(std::uint64_t runs)> progress{};
};

/// What only the search can tell about the lecturer's file.
std::vector<Problem> problems_of_fault_model(const Exercise& exercise);

/// Throws nothing, whatever the file holds. Needs: a fault model without problems.
Grade grade(const Exercise& exercise, const std::string& path);
Grade grade(const Exercise& exercise, Submission submission, const GradeOptions& options = {});
/// The same of what `read` returns. Reading runs a Lua lock's top level, which is then within the grade's limits.
Grade grade(const Exercise& exercise, const std::function<Submission()>& read, const GradeOptions& options = {});

/// Everything that is graded, in plain words. The first call may search the timings of the exercise's answer, as a
/// grade does; `options` are for that. The last sentence says what may be changed.
std::vector<std::string> goal_sentences(const Exercise& exercise, const GradeOptions& options = {});

}  // namespace lockstep::grading
