// One answer per student, from files, folders and the exports of learning platforms.
#pragma once

#include "sim/study/classroom/archive.hpp"
#include "sim/study/grade/submission.hpp"

namespace lockstep::grading {

struct HandIn {
  std::string student;  ///< unique
  HandedFile answer;    ///< with a problem if the student has none, or several
};

struct Roster {
  std::vector<HandIn> students;
  std::vector<std::string> ignored;     ///< files of an export that belong to no student
  std::vector<std::string> disk_files;  ///< all that were found, so that no output overwrites one
};

/// Each file at the top of a folder or zip archive is a student's, and so is each folder or archive there, unless a
/// platform's names say which belong together. Appends what is not there or exceeds a limit.
Roster find_roster(const Exercise& exercise, const std::vector<std::string>& paths, std::vector<std::string>& problems);

Submission submission_of(const Exercise& exercise, const HandIn& hand_in);

}  // namespace lockstep::grading
