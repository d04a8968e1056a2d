// Another lock in the same exercise: what stays, and what follows the lock.
#pragma once

#include <optional>
#include <string>

#include "lab/teach/exercise/exercise.hpp"

namespace lockstep::grading {

/// The exercise's values with this built-in lock. Options that the exercise states stay if the lock has them, the
/// others are the lock's defaults, and triggers follow as below. The result may be unreadable: the lock may need other
/// servers.
Json exercise_with_lock(const Exercise& exercise, const std::string& name);

/// A fault that waits for a command of the exercise's lock waits for the command that `scenario`'s lock sends at the
/// same point of its acquire, renewal or release. Nothing: no trigger has to change.
/// Needs: `scenario` was read from `values`.
std::optional<Json> with_triggers_following(const Exercise& exercise, Json values, const Scenario& scenario);

/// For a control that chooses the lock: `edited`, a version of the exercise as to_json() writes it, with that lock.
/// Earlier edits stay if they fit the lock. Nothing: the lock does not run on these servers or with these programs.
std::optional<Json> with_lock_chosen(const Exercise& exercise, const Json& edited, const std::string& name);

}  // namespace lockstep::grading
