#include "lab/teach/grade/submission.hpp"

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>

#include "lab/input/file_names.hpp"
#include "lab/input/file_reading.hpp"
#include "lab/input/limits.hpp"
#include "lab/input/plain_text.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/user_lock.hpp"
#include "lab/scenario/format/write.hpp"
#include "lab/scenario/link/link.hpp"
#include "lab/scenario/link/untrusted.hpp"

namespace lockstep::grading {
namespace {

namespace fs = std::filesystem;

/// A folder that cannot be listed, or holds nothing, gets a row too: it may be a student's.
void add_folder(const fs::path& folder, const fs::path& below, std::vector<SubmissionFile>& found,
                std::vector<std::string>& hidden) {
  std::error_code error;
  std::vector<fs::path> entries;
  for (fs::directory_iterator entry(folder, error); !error && entry != fs::directory_iterator();
       entry.increment(error)) {
    const std::string name = entry->path().filename().string();
    if (name.starts_with('.') || name == "__MACOSX")
      hidden.push_back(entry->path().string());
    else
      entries.push_back(entry->path());
  }
  if (entries.empty() && !below.empty()) found.push_back({below.string(), folder.string()});
  std::sort(entries.begin(), entries.end());
  for (const fs::path& entry : entries) {
    if (fs::is_directory(fs::symlink_status(entry, error)))
      add_folder(entry, below / entry.filename(), found, hidden);
    else
      found.push_back({(below / entry.stem()).string(), entry.string()});
  }
}

Submission unreadable(std::string problem) { return {nullptr, std::nullopt, std::move(problem)}; }

Submission from_values(const Exercise& exercise, Json values, const std::string& path) {
  if (const std::string file = named_file(values, exercise.values); !file.empty())
    return unreadable(file + " names another file; a submission must be complete in itself");
  if (values.is_object())  // they are not used, and may be out of date
    for (const char* key : {"expect", "goal", "may_change", "fault_model", "max_faults"}) values.erase(key);
  ReadResult read =
      read_scenario_json(values, fs::path(path).filename().string(), directory_of(exercise.scenario.file));
  const bool is_in_lua = !read.problems.empty() && read.problems.front().pointer == "/algorithm/lua";
  return {std::move(values), std::move(read.scenario), first_problem(read.problems),
          is_in_lua ? message_of(read.problems.front()) : ""};
}

Submission from_view(const Exercise& exercise, const Json& view, const std::string& path) {
  if (std::string problem = problem_of_view(view); !problem.empty()) return unreadable(std::move(problem));
  const Json& own = view.at("scenario");
  std::optional<Json> edited = apply_edits(own.is_object() ? own : to_json(exercise.scenario), view);
  if (!edited) return unreadable("the view's edits do not fit the exercise's scenario");
  return from_values(exercise, std::move(*edited), path);
}

Submission from_lua(const Exercise& exercise, const std::string& text, const std::string& path) {
  Json lines = Json::array();  // as one string, it could be taken for the name of a file
  for (std::size_t begin = 0, end = 0; begin < text.size(); begin = end + 1) {
    end = std::min(text.find('\n', begin), text.size());
    lines.push_back(text.substr(begin, end - begin));
  }
  Json values = exercise.values;
  use_lua(values, std::move(lines));
  values["algorithm"]["lua_name"] = fs::path(path).filename().string();
  return from_values(exercise, std::move(values), path);
}

/// Code that was copied from a forum or a chat often comes with its Markdown fence. Line numbers stay as they are.
std::string without_fence(std::string text) {
  const std::size_t begin = text.find_first_not_of(" \t\n"), end = text.rfind("\n```");
  if (begin == std::string::npos || end == std::string::npos || end < begin || text.compare(begin, 3, "```") != 0 ||
      text.find_first_not_of("` \t\n", end) != std::string::npos)
    return text;
  text.resize(end + 1);
  return text.erase(begin, text.find('\n', begin) - begin);
}

Submission from_text(const Exercise& exercise, const std::string& text, const std::string& path) {
  const std::size_t begin = text.find_first_not_of(" \t\n");
  if (begin == std::string::npos) return unreadable("the file is empty");
  if (has_extension(path, ".lua") || has_extension(path, ".lua.txt")) return from_lua(exercise, text, path);
  if (text[begin] != '{' && has_link(text)) {
    DecodedLink link = decode_link(text);
    return link.view ? from_view(exercise, *link.view, path) : unreadable(std::move(link.problem));
  }
  if (text[begin] != '{' && !is_json_file_name(path))
    return unreadable("expected a scenario, a view file, a link, or a Lua lock in a file named *.lua");
  Problems problems;
  std::optional<Json> json = parse_json(text, problems);
  if (!json || !problems.empty()) return unreadable(first_problem(problems.take()));
  return json->contains("lockstep_view") ? from_view(exercise, *json, path)
                                         : from_values(exercise, std::move(*json), path);
}

}  // namespace

std::vector<SubmissionFile> find_submissions(const std::vector<std::string>& paths,
                                             std::vector<std::string>& problems) {
  std::vector<std::string> hidden;
  return find_submissions(paths, problems, hidden);
}

std::vector<SubmissionFile> find_submissions(const std::vector<std::string>& paths, std::vector<std::string>& problems,
                                             std::vector<std::string>& hidden) {
  std::vector<SubmissionFile> found;
  for (const std::string& path : paths) {
    std::error_code error;
    const fs::file_status status = fs::symlink_status(path, error);
    if (fs::is_directory(status))
      add_folder(path, paths.size() > 1 ? path : "", found, hidden);
    else if (fs::exists(status))
      found.push_back({fs::path(path).stem().string(), path});
    else
      problems.push_back("there is no file or folder " + quote_path(path));
  }
  std::set<std::string> seen;
  std::erase_if(found, [&seen](const SubmissionFile& file) { return !seen.insert(file.path).second; });
  std::map<std::string, std::size_t> uses;
  for (const SubmissionFile& file : found) ++uses[file.student];
  for (SubmissionFile& file : found)
    if (uses[file.student] > 1) file.student = file.path;
  if (found.empty() && problems.empty()) problems.emplace_back("there are no submissions");
  return found;
}

Submission read_submission(const Exercise& exercise, const std::string& path) {
  std::error_code error;
  const fs::file_status status = fs::symlink_status(path, error);
  if (fs::is_symlink(status)) return unreadable("a symbolic link, which is not followed");
  if (fs::is_directory(status)) return unreadable("an empty or unreadable folder");
  if (!fs::is_regular_file(status)) return unreadable("not a regular file");
  const FileBytes read = read_input(path, limits::scenario_bytes + 1);
  return read.error ? unreadable("the file cannot be read") : submission_from_text(exercise, read.bytes, path);
}

Submission submission_from_values(const Exercise& exercise, Json values, const std::string& file_name) {
  return from_values(exercise, std::move(values), file_name);
}

Submission submission_from_text(const Exercise& exercise, std::string_view bytes, const std::string& file_name) {
  if (bytes.size() > limits::scenario_bytes) return unreadable("the file is larger than 1 MiB");
  if (const std::string_view kind = measuring::binary_format_of(bytes); !kind.empty())
    return unreadable("expected a text file, found an archive or an office document");
  return from_text(exercise, without_fence(measuring::plain_text(bytes)), file_name);
}

}  // namespace lockstep::grading
