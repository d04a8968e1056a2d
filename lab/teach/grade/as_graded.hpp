// A submission without what the viewer adds to it in passing, which is neither forbidden nor graded.
#pragma once

#include "lab/teach/grade/submission.hpp"

namespace lockstep::grading {

/// The title of a scenario that a search or a grade has made begins with this.
inline constexpr std::string_view counterexample_title = "Counterexample for ";

/// Takes back the faults and timing of a counterexample that was being looked at, and a longer run of a fix. Triggers
/// follow the lock. Needs: the submission has a scenario.
Submission as_graded(const Exercise& exercise, Submission submission);

/// The exercise as it is with the submission's lock, to compare the submission with.
Exercise with_lock_of(const Exercise& exercise, const Scenario& submitted);

}  // namespace lockstep::grading
