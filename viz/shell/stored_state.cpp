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
    app_.model.drafts.store_failure = "Cannot keep your work: neither XDG_STATE_HOME nor HOME is set.";
    return;
  }
  store_.emplace(state_folder_);
  refresh_state();
}

std::string Errands::open_course(const std::string& folder) {
  Model& model = app_.model;
  if (!folder.empty() || !app_.course().is_open()) {
    if (folder.empty() && model.host.course.empty()) return "the lessons are on the site's start page";
    course::ReadCourse read = course::read_course(folder.empty() ? model.host.course : folder);
    if (!read.course) return read.problems;
    if (!folder.empty()) shipped_folders.push_back(folder);
    progress_ = stored_progress(state_folder_);
    app_.course().open(std::move(*read.course), progress_);
  }
  model.files.has_opened_course = true;
  model.screens.close_pages();
  model.screens.open_page<CoursePage>();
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
  std::string reason = store_->store(model.drafts.current, model.drafts.earlier);
  if (const std::optional<Json> progress = app_.course().take_progress())
    if (const std::string other = store_progress(*progress); reason.empty()) reason = other;
  const std::string failure = reason.empty() ? "" : "Cannot keep your work in " + state_folder_ + ": " + reason + '.';
  if (std::exchange(model.drafts.store_failure, failure) != failure && !failure.empty())
    model.files.failed_write = {failure, true};
}

bool Errands::refresh_state() {
  if (!store_) return false;
  Model& model = app_.model;
  const std::deque<std::string> drafts = model.drafts.earlier;
  store_->refresh(model.drafts.earlier);
  store_state();
  const auto times = std::exchange(model.drafts.times, store_->draft_times());
  const std::vector<std::string> recent = std::exchange(model.files.recent, store_->recent_files());
  return drafts != model.drafts.earlier || recent != model.files.recent || times != model.drafts.times;
}

void Errands::note_recent(const std::string& path) {
  if (!store_ || path.empty()) return;
  store_->note_recent(path);
  app_.model.files.recent = store_->recent_files();
}

}  // namespace lockstep::viz
