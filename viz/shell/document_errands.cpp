// The errands of the open document: writing after any question, reloading after a change on disk, and quitting.
#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "lab/scenario/format/reader.hpp"
#include "viz/document/disk.hpp"
#include "viz/shell/errands.hpp"
#include "viz/shell/palette.hpp"

namespace lockstep::viz {
namespace {

/// Cheaper than reading them, and enough to tell when to read.
std::string sizes_and_times(const Fingerprints& files) {
  std::string text;
  std::error_code error;
  for (const auto& [path, fingerprint] : files)
    text += fmt::format(
        "{} {} {};", fingerprint, std::filesystem::file_size(path, error),
        static_cast<std::int64_t>(std::filesystem::last_write_time(path, error).time_since_epoch().count()));
  return text;
}

/// Then the window has the last copy.
bool is_deleted(const Model& model) {
  std::error_code error;
  return model.edits_in_place() && !model.files.document.path.empty() &&
         !std::filesystem::exists(model.files.document.path, error);
}

std::string deletion_notice(const Model& model) {
  return file_name_in(model.files.document.path) + " is no longer on disk; Save writes it again";
}

}  // namespace

bool Errands::is_shipped(const std::string& path) const {
  const Model& model = app_.model;
  std::vector<std::string> folders = shipped_folders;
  folders.push_back(model.host.course);
  if (!model.host.catalogue.empty())
    for (const char* beside : {"", "/../experiments", "/../courses/locks", "/../assignments"})
      folders.push_back(model.host.catalogue + beside);
  return std::any_of(folders.begin(), folders.end(),
                     [&path](const std::string& folder) { return is_in_folder(path, folder); });
}

void Errands::write(WriteRequest request, const Fingerprints& agreed) {
  Model& model = app_.model;
  if (request.takes_unused_name) request.files.back().path = unused_path(request.files.back().path);
  const std::string path = request.files.back().path;
  const bool is_export = request.version.is_null();
  if (model.edits_in_place()) {
    Confirmation question{.title = fmt::format("Replace {}?", file_name_in(path)),
                          .place = "In " + directory_of(absolute_path(path))};
    // Before the objections, so that the answer covers no later change.
    for (const FileContent& file : request.files) question.seen[file.path] = fingerprint_of_file(file.path);
    question.reasons = objections_to(request, model.files.document, agreed);
    if (!question.reasons.empty()) {
      question.answers = {{"yes", "Replace"}};
      if (!request.with_old_expectations.empty())
        question.answers.push_back({"keep", "Replace, but keep the expectations"});
      question.answers.push_back({"other", is_export ? "Keep both" : "Save as\u2026"});
      question.request = std::move(request);
      model.files.question = std::move(question);
      return;
    }
  }
  if (const std::string failure = carry_out(request, model.files.document); !failure.empty()) {
    model.notice = "cannot write " + path;
    model.files.failed_write = {failure, !is_export};
    return;
  }
  // Nobody chose the folder of an export, and after a double click nobody knows the current one.
  const std::string shown = is_export && model.edits_in_place() ? absolute_path(path) : path;
  const std::string done = has_threads ? "saved " + shown : fmt::format("offered {} as a download", shown);
  model.notice = saved_notice_ = done + (request.note.empty() ? "" : "; " + request.note);
  if (!is_export || !model.files.failed_write.leaves_edits_unsaved) model.files.failed_write = {};
  if (on_saved) on_saved(path);
  if (is_export) return;
  note_recent(path);
  if (model.edits_in_place()) model.files.path = path;
  model.files.document.is_download = !has_threads;
  if (!request.ends_document) return;
  if (!model.files.document.is_download) model.drafts.current.clear();
  model.open_new_scenario();
}

void Errands::take_answer(const std::string& answer) {
  Model& model = app_.model;
  std::optional<Confirmation> question = std::exchange(model.files.question, std::nullopt);
  if (!question || std::none_of(question->answers.begin(), question->answers.end(),
                                [&answer](const auto& one) { return one.name == answer; })) {
    if (model.awaits_start() && !opening_) model.stop_presenting();
    return;
  }
  WriteRequest& request = question->request;
  if (question->go_on) return question->go_on();
  if (answer == "other" && !request.version.is_null()) {
    model.files.save_ends_document = request.ends_document;
    return ask_where_to_save(
        model, unused_path(std::filesystem::path(request.files.back().path).replace_extension(".json").string()));
  }
  request.takes_unused_name = answer == "other";
  if (answer == "keep") {
    request.files.back().bytes = std::exchange(request.with_old_expectations, "");
    request.warnings.pop_back();
    request.note.clear();
  }
  model.files.document.accepted.insert(model.files.document.accepted.end(), request.warnings.begin(),
                                       request.warnings.end());
  write(std::move(request), question->seen);
}

void Errands::quit() {
  refresh_state();
  const Model& model = app_.model;
  std::vector<std::string> reasons;
  if (!model.drafts.store_failure.empty() && !(model.drafts.current.empty() && model.drafts.earlier.empty()))
    reasons = {model.drafts.store_failure, "Unsaved edits will be lost."};
  if (model.drafts.current.empty() && is_deleted(model)) reasons.push_back(deletion_notice(model) + '.');
  wants_to_quit_ = reasons.empty();
  if (wants_to_quit_) return;
  app_.model.files.question = Confirmation{
      .title = "Quit without saving?", .reasons = std::move(reasons), .answers = {{"yes", "Quit"}}, .go_on = [this] {
        wants_to_quit_ = true;
      }};
}

void Errands::add_notice(const std::string& text) {
  std::string& notice = app_.model.notice;
  notice = !saved_notice_.empty() && notice.starts_with(saved_notice_) ? saved_notice_ + "; " + text : text;
}

bool Errands::watch_files() {
  Model& model = app_.model;
  if (model.frame.is_pointer_down) return false;
  const bool has_news = refresh_state();
  const Document& document = model.files.document;
  if (document.path.empty() || !model.edits_in_place() || opening_ || model.files.question ||
      model.is_open(Dialog::palette))
    return has_news;
  // A change is looked at again once the edits are undone.
  const std::string state = sizes_and_times(document.files) + (model.edited.has_unsaved_edits ? "edited" : "");
  if (std::exchange(watched_state_, state) == state) return has_news;
  if (is_deleted(model)) {
    model.notice = deletion_notice(model);
    return true;
  }
  const bool may_be_repaired =
      model.status == Status::failed && model.files.path == document.path && !model.edited.has_unsaved_edits;
  const std::string changed = file_changed_on_disk(document);
  if (!may_be_repaired && changed.empty()) return has_news;
  if (model.edited.has_unsaved_edits) {
    add_notice(file_name_in(changed) + " has changed on disk; F5 reloads it" +
               (model.drafts.store_failure.empty() ? ", and keeps your edits as a draft" : ""));
  } else {
    begin_opening(document.path, {});
    is_reloading_ = true;
  }
  return true;
}

}  // namespace lockstep::viz
