// What students hand in: scenarios, view files, links and Lua locks. No other file is opened on their behalf.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "lab/teach/exercise/exercise.hpp"

namespace lockstep::grading {

struct SubmissionFile {
  std::string student;  ///< the path below the folder, without its extension; unique
  std::string path;
};

/// The files, and all files in and below the folders except hidden ones, sorted by name. Appends what is not there.
std::vector<SubmissionFile> find_submissions(const std::vector<std::string>& paths, std::vector<std::string>& problems);
/// Also appends the hidden files and folders that it leaves out.
std::vector<SubmissionFile> find_submissions(const std::vector<std::string>& paths, std::vector<std::string>& problems,
                                             std::vector<std::string>& hidden);

struct Submission {
  Json values;  ///< of a whole scenario
  std::optional<Scenario> scenario;
  std::string problem;        ///< why there is no scenario
  std::string lua_problem{};  ///< the same without its place, if that is the Lua lock
};

/// The edits of a view file or a link are made to the scenario that it carries, or else to the exercise's.
Submission read_submission(const Exercise& exercise, const std::string& path);
/// The same of a file's content, in any of the usual encodings. The name tells a Lua lock from the other kinds.
Submission submission_from_text(const Exercise& exercise, std::string_view bytes, const std::string& file_name);
/// The same of a whole scenario.
Submission submission_from_values(const Exercise& exercise, Json values, const std::string& file_name);

}  // namespace lockstep::grading
