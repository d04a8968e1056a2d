// The errands that outlast the program: a student's progress, and drafts. sim/teach/README.md defines the two files.
#include <filesystem>
#include <fstream>

#include "viz/shell/errands.hpp"

namespace lockstep::viz {
namespace {

constexpr const char* progress_file = "progress-v1.json";
constexpr const char* drafts_file = "drafts-v1.txt";

/// A crash leaves the old file or the new one.
bool replace_file(const std::filesystem::path& path, const std::string& text) {
  std::error_code error;
  std::filesystem::create_directories(path.parent_path(), error);
  const std::string temporary = path.string() + ".new";
  if (!(std::ofstream(temporary, std::ios::binary) << text << std::flush)) return false;
  std::filesystem::rename(temporary, path, error);
  return !error;
}

}  // namespace

void Errands::keep_state_in(std::string folder) {
  state_folder_ = std::move(folder);
  if (state_folder_.empty()) return;
  std::ifstream drafts(std::filesystem::path(state_folder_) / drafts_file);
  for (std::string line; std::getline(drafts, line);) app_.model.keep_draft(line);
}

std::string Errands::open_course(const std::string& folder) {
  Model& model = app_.model;
  if (!folder.empty() || !app_.course().is_open()) {
    if (folder.empty() && model.course.empty()) return "the lessons are on the site's start page";
    course::ReadCourse read = course::read_course(folder.empty() ? model.course : folder);
    if (!read.course) return read.problems;
    Json progress;
    if (!state_folder_.empty())
      progress = Json::parse(std::ifstream(std::filesystem::path(state_folder_) / progress_file), nullptr, false);
    app_.course().open(std::move(*read.course), std::move(progress));
  }
  model.shows_course = model.has_seen_course = true;
  return "";
}

void Errands::store_state() {
  if (state_folder_.empty()) return;
  Model& model = app_.model;
  const std::filesystem::path folder = state_folder_;
  bool is_stored = true;
  if (const std::optional<Json> progress = app_.course().take_progress())
    is_stored = replace_file(folder / progress_file, compact_text(*progress) + '\n');
  std::string drafts;
  for (const std::string& line : model.earlier_drafts) drafts += line + '\n';
  if (!model.draft.empty()) drafts += model.draft + '\n';
  if (drafts != stored_drafts_) {
    stored_drafts_ = std::move(drafts);
    is_stored = replace_file(folder / drafts_file, stored_drafts_) && is_stored;
  }
  if (!is_stored) model.notice = "cannot keep your work in " + state_folder_;
}

}  // namespace lockstep::viz
