#include "sim/study/classroom/roster.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>

#include "sim/study/classroom/candidates.hpp"
#include "sim/study/classroom/platform_names.hpp"

namespace lockstep::grading {
namespace {

namespace fs = std::filesystem;
using HandedFiles = std::vector<HandedFile>;

bool is_zip_file(const std::string& path) {
  std::error_code error;
  return is_zip_name(path) && fs::is_regular_file(fs::symlink_status(path, error));
}

std::string without_extension(const std::string& name) { return fs::path(name).stem().string(); }

HandedFiles files_in_folder(const std::string& folder, const std::vector<SubmissionFile>& listed) {
  HandedFiles files;
  for (const SubmissionFile& one : listed) {
    HandedFile file{.path = one.path};
    for (const fs::path& part : fs::path(one.path).lexically_relative(folder)) file.place.push_back(part.string());
    Unpacked inner;
    // A folder that holds nothing but a download is that export.
    if (is_zip_file(one.path))
      inner = unpack(one.path, listed.size() == 1 ? class_archive_limits : student_archive_limits);
    for (HandedFile& entry : inner.files) entry.place.insert(entry.place.begin(), file.place.begin(), file.place.end());
    file.problem = inner.problem;
    if (inner.files.empty()) files.push_back(std::move(file));
    std::move(inner.files.begin(), inner.files.end(), std::back_inserter(files));
  }
  return files;
}

bool has_answer(const Exercise& exercise, const HandedFiles& files) {
  return !best_candidates(exercise, files).empty();
}

bool is_wrapped(const HandedFiles& files) {
  const auto is_inside = [&files](const HandedFile& file) {
    return file.place.size() > 1 && file.place.front() == files.front().place.front();
  };
  return !files.empty() && std::all_of(files.begin(), files.end(), is_inside) &&
         !platform_name(files.front().place.front());
}

/// Without the folders that hold everything.
HandedFiles unwrapped(HandedFiles files) {
  while (is_wrapped(files)) {
    for (HandedFile& file : files) file.place.erase(file.place.begin());
    std::erase_if(files, [](const HandedFile& file) { return file.place.front().empty(); });
  }
  return files;
}

/// Whether these are the files of several students. Needs: they are unwrapped.
bool is_class(const Exercise& exercise, const HandedFiles& files) {
  std::map<std::string, HandedFiles> folders;
  for (const HandedFile& file : files) {
    if (platform_name(file.place.front())) return true;
    if (file.place.size() > 1) folders[file.place.front()].push_back(file);
  }
  return best_candidates(exercise, files).size() > 1 ||
         std::count_if(folders.begin(), folders.end(),
                       [&exercise](const auto& folder) { return has_answer(exercise, folder.second); }) > 1;
}

struct Student {
  std::string name, id;
  bool is_loose_file = false;  ///< neither in a folder or archive, nor named by a platform
  HandedFiles files{};
};

std::vector<Student> students_of(HandedFiles files) {
  std::vector<Student> students;
  std::map<std::pair<std::string, std::string>, std::size_t> indices;
  for (HandedFile& file : files) {
    const std::string& top = file.place.front();
    const std::optional<PlatformName> named = platform_name(top);
    const bool is_loose = !named && file.place.size() == 1;
    const auto [known, is_new] = indices.try_emplace(
        named ? std::pair(named->student, '#' + named->id) : std::pair(top, std::string()), students.size());
    if (is_new)
      students.push_back({named                          ? named->student
                          : is_loose || is_zip_name(top) ? without_extension(top)
                                                         : top,
                          named ? named->id : "", is_loose});
    students[known->second].files.push_back(std::move(file));
  }
  std::map<std::string, std::size_t> uses;
  for (const Student& student : students) ++uses[student.name];
  for (Student& student : students)
    if (uses[student.name] > 1 && !student.id.empty()) student.name += " (" + student.id + ")";
  return students;
}

void add_class(const Exercise& exercise, HandedFiles files, const std::string& prefix, Roster& roster) {
  // A folder that holds everything may also be the only student's.
  if (is_wrapped(files))
    if (HandedFiles inner = unwrapped(files); is_class(exercise, inner)) files = std::move(inner);
  std::vector<Student> students = students_of(std::move(files));
  const auto is_loose_answer = [&exercise](const Student& one) {
    return one.is_loose_file && has_answer(exercise, one.files);
  };
  const bool is_export =
      std::none_of(students.begin(), students.end(), is_loose_answer) &&
      std::any_of(students.begin(), students.end(), [](const Student& one) { return !one.is_loose_file; });
  for (Student& student : students) {
    HandedFile& first = student.files.front();
    std::error_code error;
    if (!student.is_loose_file)
      roster.students.push_back({prefix + student.name, answer_among(exercise, student.files)});
    else if (is_export && !is_zip_name(first.path) && !fs::is_directory(first.path, error))
      roster.ignored.push_back(first.path);
    else
      roster.students.push_back({prefix + student.name, std::move(first)});
  }
}

/// An archive with a single answer is one student's.
void add_zip(const Exercise& exercise, const std::string& path, const std::string& prefix, Roster& roster,
             std::vector<std::string>& problems) {
  Unpacked unpacked = unpack(path, class_archive_limits);
  HandedFiles& files = unpacked.files;
  if (!unpacked.problem.empty()) return problems.push_back(quote(path) + ": " + unpacked.problem);
  const HandedFiles inner = unwrapped(files);
  if (has_answer(exercise, inner) && !is_class(exercise, inner))
    roster.students.push_back({without_extension(path), answer_among(exercise, inner)});
  else
    add_class(exercise, std::move(files), prefix, roster);
}

}  // namespace

Roster find_roster(const Exercise& exercise, const std::vector<std::string>& paths,
                   std::vector<std::string>& problems) {
  Roster roster;
  for (const std::string& path : paths) {
    std::error_code error;
    const bool is_folder = fs::is_directory(fs::symlink_status(path, error));
    if (is_folder && paths.size() > 1 && fs::is_empty(path, error)) {
      roster.students.push_back({path, {.path = path}});
      continue;
    }
    const std::vector<SubmissionFile> listed = find_submissions({path}, problems);
    for (const SubmissionFile& file : listed) roster.disk_files.push_back(file.path);
    const std::string prefix = paths.size() > 1 ? (fs::path(path) / "").string() : "";
    if (is_folder)
      add_class(exercise, files_in_folder(path, listed), prefix, roster);
    else if (is_zip_file(path))
      add_zip(exercise, path, prefix, roster, problems);
    else if (!listed.empty())
      roster.students.push_back({listed.front().student, {.path = path}});
  }
  std::set<std::string> seen;
  std::erase_if(roster.students, [&seen](const HandIn& one) { return !seen.insert(one.answer.path).second; });
  std::map<std::string, std::size_t> uses;
  for (const HandIn& one : roster.students) ++uses[one.student];
  for (HandIn& one : roster.students)
    if (uses[one.student] > 1) one.student = one.answer.path;
  if (roster.students.empty() && problems.empty()) problems.emplace_back("there are no submissions");
  return roster;
}

Submission submission_of(const Exercise& exercise, const HandIn& hand_in) {
  const HandedFile& file = hand_in.answer;
  if (!file.problem.empty()) return {nullptr, std::nullopt, file.problem};
  if (!file.bytes) return read_submission(exercise, file.path);
  if (!may_be_text(file.path)) return {nullptr, std::nullopt, "expected a text file, found a document or a picture"};
  return submission_from_text(exercise, *file.bytes, file.path);
}

}  // namespace lockstep::grading
