// The errands that outlast the program: a student's progress, drafts and recent files. lab/teach/README.md defines
// their files.
#include <filesystem>

#include "lab/input/file_reading.hpp"
#include "viz/document/disk.hpp"
#include "viz/shell/errands.hpp"

namespace lockstep::viz {
namespace {

constexpr const char* progress_file = "/progress-v1.json";

Json stored_progress(const std::string& folder) {
  const Json progress = folder.empty() ? Json() : Json::parse(read_bytes(folder + progress_file).bytes, nullptr, false);
  return progress.is_object() ? progress : Json::object();
}

}  // namespace

void Errands::keep_state_in(std::string folder) {
  state_folder_ = std::move(folder);
  if (state_folder_.empty()) {
    app_.model.store_failure = "Cannot keep your work: neither XDG_STATE_HOME nor HOME is set.";
    return;
  }
  store_.emplace(state_folder_);
  refresh_state();
}

std::string Errands::open_course(const std::string& folder) {
  Model& model = app_.model;
  if (!folder.empty() || !app_.course().is_open()) {
    if (folder.empty() && model.course.empty()) return "the lessons are on the site's start page";
    course::ReadCourse read = course::read_course(folder.empty() ? model.course : folder);
    if (!read.course) return read.problems;
    if (!folder.empty()) shipped_folders.push_back(folder);
    progress_ = stored_progress(state_folder_);
    app_.course().open(std::move(*read.course), progress_);
  }
  model.shows_course = model.has_seen_course = true;
  model.shows_choose = false;
  return "";
}

/// Only what this window has changed, since another may have solved other lessons.
std::string Errands::store_progress(const Json& progress) {
  Json all = stored_progress(state_folder_);
  for (const auto& [key, value] : progress.items())
    if (value != progress_.value(key, Json())) all[key] = value;
  std::error_code error;
  std::filesystem::create_directories(state_folder_, error);
  std::string reason = replace_file(state_folder_ + progress_file, compact_text(all) + '\n');
  if (reason.empty()) progress_ = progress;
  return reason;
}

void Errands::store_state() {
  if (!store_) return;
  Model& model = app_.model;
  std::string reason = store_->store(model.draft, model.earlier_drafts);
  if (const std::optional<Json> progress = app_.course().take_progress())
    if (const std::string other = store_progress(*progress); reason.empty()) reason = other;
  const std::string failure = reason.empty() ? "" : "Cannot keep your work in " + state_folder_ + ": " + reason + '.';
  if (std::exchange(model.store_failure, failure) != failure && !failure.empty()) model.failed_write = {failure, true};
}

bool Errands::refresh_state() {
  if (!store_) return false;
  Model& model = app_.model;
  const std::deque<std::string> drafts = model.earlier_drafts;
  store_->refresh(model.earlier_drafts);
  store_state();
  const auto times = std::exchange(model.draft_times, store_->draft_times());
  const std::vector<std::string> recent = std::exchange(model.recent_files, store_->recent_files());
  return drafts != model.earlier_drafts || recent != model.recent_files || times != model.draft_times;
}

void Errands::note_recent(const std::string& path) {
  if (!store_ || path.empty()) return;
  store_->note_recent(path);
  app_.model.recent_files = store_->recent_files();
}

}  // namespace lockstep::viz
