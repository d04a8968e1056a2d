#include "lab/teach/classroom/roster.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <map>

#include "lab/teach/classroom/archive.hpp"
#include "lab/teach/classroom/candidates.hpp"
#include "lab/teach/classroom/saved_views.hpp"
#include "lab/teach/classroom/students.hpp"

namespace lockstep::grading {
namespace {

namespace fs = std::filesystem;

bool is_plain_file(const std::string& path) {
  std::error_code error;
  return fs::is_regular_file(fs::symlink_status(path, error));
}

bool is_zip_file(const std::string& path) { return is_zip_name(path) && is_plain_file(path); }

bool has_several_tops(const Student& student) {
  const std::string& first = student.attempts.begin()->second.front().place.front();
  for (const auto& [time, files] : student.attempts)
    for (const HandedFile& file : files)
      if (file.place.front() != first) return true;
  return false;
}

/// The answer is that of the latest attempt, even if only an earlier one has any.
HandIn hand_in_of(const Exercise& exercise, const Student& student) {
  const auto& [latest_time, latest] = *student.attempts.rbegin();
  const Selection answer = answer_among(exercise, latest);
  HandIn hand_in{student.name, *answer.file};
  if (!answer.problem.empty()) hand_in.answer.problem = answer.problem;
  if (std::optional<std::string> whole = view_with_its_scenario(exercise, *answer.file, latest))
    hand_in.answer.bytes = std::move(whole);
  if (student.attempts.size() > 1)
    hand_in.note = fmt::format("latest of {} attempts, {}", student.attempts.size(), latest_time);
  const std::size_t skipped = has_several_tops(student) ? 0 : 1;
  for (const auto& [time, files] : student.attempts)
    for (const HandedFile& file : files) {
      if (file.place.back().empty()) continue;
      const std::string name = name_below(file, skipped);
      if (&file == answer.file && answer.problem.empty())
        hand_in.graded = name;
      else if (time != latest_time)
        hand_in.earlier.push_back(name);
      else
        hand_in.not_graded.push_back(file.problem.empty() ? name : name + " (" + file.problem + ")");
    }
  if (hand_in.not_graded.empty() && hand_in.earlier.empty()) hand_in.graded.clear();
  return hand_in;
}

void make_names_unique(std::vector<HandIn>& students) {
  std::map<std::string, std::size_t> uses;
  for (const HandIn& one : students) ++uses[one.student];
  std::set<std::string> taken;
  for (HandIn& one : students) {
    const std::string name = uses[one.student] > 1 ? one.answer.path : one.student;
    one.student = name;
    for (int copy = 2; !taken.insert(one.student).second; ++copy) one.student = fmt::format("{} ({})", name, copy);
  }
}

class RosterReader {
 public:
  RosterReader(const Exercise& exercise, const std::string& zip_encoding, std::vector<std::string>& problems)
      : exercise_(exercise), zip_encoding_(zip_encoding), problems_(problems) {}

  Roster read(const std::vector<std::string>& paths) && {
    std::set<std::string> given, answers;
    for (const std::string& path : paths)
      if (const std::string scenario = scenario_name_for(path); scenario != path && is_plain_file(path) &&
                                                                is_plain_file(scenario) &&
                                                                std::count(paths.begin(), paths.end(), scenario) > 0) {
        views_[scenario] = path;
        given.insert((fs::path(path) / "").string());
        roster_.disk_files.push_back(path);
      }
    for (const std::string& path : paths) {
      if (is_full() || !given.insert((fs::path(path) / "").string()).second) continue;
      std::vector<HandIn>& students = roster_.students;
      const auto known = std::ssize(students);
      add_path(path, paths.size() > 1);
      // A file may be named both by itself and by its folder.
      const auto is_repeated = [&answers](const HandIn& one) {
        return answers.contains(one.answer.path) && one.not_graded.empty() && one.earlier.empty();
      };
      students.erase(std::remove_if(students.begin() + known, students.end(), is_repeated), students.end());
      for (auto one = students.begin() + known; one != students.end(); ++one) answers.insert(one->answer.path);
    }
    make_names_unique(roster_.students);
    if (is_full())
      problems_.push_back(fmt::format("the archives unpack to more than {} MiB in all; grade fewer at a time",
                                      class_archive_limits.bytes >> 20));
    if (roster_.students.empty() && problems_.empty()) problems_.emplace_back("there are no submissions");
    return std::move(roster_);
  }

 private:
  bool is_full() const { return unpacked_bytes_ > class_archive_limits.bytes; }

  Unpacked unpack_file(const std::string& path, const ArchiveLimits& limits) {
    if (is_full()) return {};
    Unpacked unpacked = unpack(path, limits, zip_encoding_);
    for (const HandedFile& file : unpacked.files)
      unpacked_bytes_ += sizeof file + file.path.size() + file.bytes->size();
    for (const std::string& hidden : unpacked.hidden) unpacked_bytes_ += hidden.size();
    roster_.hidden.merge(unpacked.hidden);
    if (roster_.guessed_name.empty()) roster_.guessed_name = unpacked.guessed_name;
    return unpacked;
  }

  void add_path(const std::string& path, bool is_one_of_several) {
    std::error_code error;
    const bool is_folder = fs::is_directory(fs::symlink_status(path, error));
    std::vector<std::string> hidden, problems;
    const std::vector<SubmissionFile> listed = find_submissions({path}, problems, hidden);
    roster_.hidden.insert(hidden.begin(), hidden.end());
    if (is_folder && is_one_of_several && listed.empty()) return roster_.students.push_back({path, {.path = path}});
    problems_.insert(problems_.end(), problems.begin(), problems.end());
    for (const SubmissionFile& file : listed) roster_.disk_files.push_back(file.path);
    const std::string prefix = is_one_of_several ? (fs::path(path) / "").string() : "";
    if (is_folder)
      add_class(files_in_folder(path, listed), prefix);
    else if (is_zip_file(path))
      add_zip(path, prefix, is_one_of_several);
    else if (const auto view = views_.find(path); view != views_.end())
      add_class(
          {{{fs::path(path).filename().string()}, path}, {{fs::path(view->second).filename().string()}, view->second}},
          "");
    else if (!listed.empty())
      roster_.students.push_back({listed.front().student, {.path = path}});
  }

  HandedFiles files_in_folder(const std::string& folder, const std::vector<SubmissionFile>& listed) {
    HandedFiles files;
    for (const SubmissionFile& one : listed) {
      HandedFile file{.path = one.path};
      for (const fs::path& part : fs::path(one.path).lexically_relative(folder)) file.place.push_back(part.string());
      Unpacked inner;
      // A folder that holds nothing but a download is that export.
      if (is_zip_file(one.path))
        inner = unpack_file(one.path, listed.size() == 1 ? class_archive_limits : student_archive_limits);
      for (HandedFile& entry : inner.files)
        entry.place.insert(entry.place.begin(), file.place.begin(), file.place.end());
      file.problem = inner.problem;
      if (inner.files.empty()) files.push_back(std::move(file));
      std::move(inner.files.begin(), inner.files.end(), std::back_inserter(files));
    }
    return files;
  }

  /// An archive with a single answer is one student's.
  void add_zip(const std::string& path, const std::string& prefix, bool is_one_of_several) {
    Unpacked unpacked = unpack_file(path, class_archive_limits);
    if (!unpacked.problem.empty()) return problems_.push_back(quote_path(path) + ": " + unpacked.problem);
    const std::string name = fs::path(path).stem().string();
    if (unpacked.files.empty() && is_one_of_several)
      return roster_.students.push_back({name, {.path = path, .problem = "the archive is empty"}});
    HandedFiles inner = unwrapped(exercise_, unpacked.files);
    if (best_candidates(exercise_, inner).empty() || is_class(exercise_, inner))
      return add_class(std::move(unpacked.files), prefix);
    const Student student{.name = name, .attempts = {{"", std::move(inner)}}};
    roster_.students.push_back(hand_in_of(exercise_, student));
    roster_.students.back().is_presumed = has_several_tops(student);
  }

  // NOLINTNEXTLINE(misc-no-recursion): each call is a folder deeper
  void add_class(HandedFiles files, const std::string& prefix) {
    if (is_full()) return;
    // A folder that holds everything may also be the only student's.
    if (HandedFiles inner = unwrapped(exercise_, files); is_class(exercise_, inner)) files = std::move(inner);
    std::vector<Student> students = students_of(std::move(files));
    const auto is_file = [](const Student& one) { return one.known == Student::Known::by_file; };
    const auto is_loose_answer = [&](const Student& one) {
      return is_file(one) && !best_candidates(exercise_, one.attempts.begin()->second).empty();
    };
    const bool is_export = std::none_of(students.begin(), students.end(), is_loose_answer) &&
                           !std::all_of(students.begin(), students.end(), is_file);
    for (Student& student : students) {
      student.name.insert(0, prefix);
      HandedFiles& own = student.attempts.begin()->second;
      std::error_code error;
      if (is_file(student) && own.size() == 1 && is_export && !is_zip_name(own.front().path) &&
          !fs::is_directory(own.front().path, error))
        roster_.ignored.push_back(own.front().path);
      else if (is_file(student) && own.size() == 1)
        roster_.students.push_back({student.name, std::move(own.front())});
      else if (student.known == Student::Known::by_folder && is_platform_export(unwrapped(exercise_, own)))
        add_class(std::move(own), student.name + '/');
      else
        roster_.students.push_back(hand_in_of(exercise_, student));
    }
  }

  const Exercise& exercise_;
  const std::string& zip_encoding_;
  std::vector<std::string>& problems_;
  Roster roster_;
  std::map<std::string, std::string> views_;  // of the paths that were given, by their scenario's
  std::uint64_t unpacked_bytes_ = 0;          // of all archives
};

}  // namespace

Roster find_roster(const Exercise& exercise, const std::vector<std::string>& paths, const std::string& zip_encoding,
                   std::vector<std::string>& problems) {
  return RosterReader(exercise, zip_encoding, problems).read(paths);
}

Submission submission_of(const Exercise& exercise, const HandIn& hand_in) {
  const HandedFile& file = hand_in.answer;
  if (!file.problem.empty()) return {nullptr, std::nullopt, file.problem};
  if (!file.bytes) return read_submission(exercise, file.path);
  if (!may_be_text(file.path)) return {nullptr, std::nullopt, "expected a text file, found a document or a picture"};
  return submission_from_text(exercise, *file.bytes, file.path);
}

}  // namespace lockstep::grading
