// Which of a student's files is the answer.
#pragma once

#include "sim/study/classroom/archive.hpp"
#include "sim/study/exercise/exercise.hpp"

namespace lockstep::grading {

/// The Lua locks, scenarios, view files and texts with a link. A README, an unchanged starter or
/// exercise, and JSON that is no scenario count only if there is nothing else.
std::vector<const HandedFile*> best_candidates(const Exercise& exercise, const std::vector<HandedFile>& files);

/// The only candidate, of which copies do not count. If there is none or more than one, its `problem` names the files.
/// Needs: there is a file.
HandedFile answer_among(const Exercise& exercise, const std::vector<HandedFile>& files);

}  // namespace lockstep::grading
