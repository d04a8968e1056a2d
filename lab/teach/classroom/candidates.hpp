// Which of a student's files is the answer.
#pragma once

#include "lab/teach/classroom/handed_file.hpp"
#include "lab/teach/exercise/exercise.hpp"

namespace lockstep::grading {

/// The Lua locks, scenarios, view files and texts with a link. A README, an unchanged starter or
/// exercise, and JSON that is no scenario count only if there is nothing else.
std::vector<const HandedFile*> best_candidates(const Exercise& exercise, const HandedFiles& files);

/// Whether it may be all that a student hands in: an answer, or the starter under another name.
bool is_own_work(const Exercise& exercise, const HandedFile& file);

struct Selection {
  const HandedFile* file;  ///< with a problem, any of them
  std::string problem{};   ///< there is no candidate, or more than one
};

/// The only candidate, of which copies and mere views do not count. Needs: there is a file.
Selection answer_among(const Exercise& exercise, const HandedFiles& files);

}  // namespace lockstep::grading
