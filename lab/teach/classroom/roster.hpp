// One answer per student, from files, folders and the exports of learning platforms. Every other file is named too.
#pragma once

#include <set>

#include "lab/teach/classroom/handed_file.hpp"
#include "lab/teach/grade/submission.hpp"

namespace lockstep::grading {

struct HandIn {
  std::string student;  ///< unique
  HandedFile answer;    ///< with a problem if the student has none, or several
  std::string note{};   ///< which of several attempts it is

  /// The student's files, by their names below the student's folder. All are empty if there is only the answer.
  std::string graded{};
  std::vector<std::string> not_graded{}, earlier{};
  bool is_presumed = false;  ///< an archive with a single answer, whose other files may be of other students
};

struct Roster {
  std::vector<HandIn> students;
  std::vector<std::string> ignored;     ///< files of an export that belong to no student
  std::set<std::string> hidden;         ///< files and folders
  std::string guessed_name;             ///< one path with a name in an unknown encoding, if any
  std::vector<std::string> disk_files;  ///< all that were found, so that no output overwrites one
};

/// `zip_encoding`: of the names in archives that are not UTF-8; may be empty. Appends what is not there or exceeds a
/// limit.
Roster find_roster(const Exercise& exercise, const std::vector<std::string>& paths, const std::string& zip_encoding,
                   std::vector<std::string>& problems);

Submission submission_of(const Exercise& exercise, const HandIn& hand_in);

}  // namespace lockstep::grading
