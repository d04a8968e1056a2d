#include "viz/shell/errands.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <filesystem>

#include "lab/analysis/contract/suite.hpp"
#include "lab/input/file_reading.hpp"
#include "lab/real_run/stored_run.hpp"
#include "lab/input/file_names.hpp"
#include "lab/input/portable_path.hpp"
#include "lab/scenario/format/catalogue.hpp"
#include "lab/scenario/format/lua_file_name.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/user_lock.hpp"
#include "lab/scenario/variant.hpp"
#include "viz/document/disk.hpp"
#include "viz/document/draft.hpp"
#include "viz/editor/lock_edits.hpp"
#include "viz/editor/process_edits.hpp"
#include "viz/rerun/background.hpp"
#include "viz/rerun/view_file.hpp"
#include "viz/editor/view_link.hpp"

namespace lockstep::viz {

namespace {

/// The text of a file that may be a view; empty: it is none.
std::string view_text(const std::string& path) {
  if (path.starts_with("{\"lockstep_view\"")) return path;  // a draft
  const std::string text = read_input(path, std::size_t{4} << 20).bytes;  // it may hold two whole scenarios
  return text.find("\"lockstep_view\"") == std::string::npos ? "" : text;
}

ReadResult read_new_scenario(const LockCommand& command) {
  Json json = new_scenario();
  use_lock_command(json, command);
  return read_scenario_json(json, "untitled", "", command);
}

/// The scenario that `lockstep explore lock.lua` starts from.
ReadResult read_scenario_of_lock(const std::string& path, const LockCommand& command) {
  Json lock = Json::object();
  use_lua(lock, path);
  Json json = analysis::scenario_for_lock(lock);
  json["title"] = std::filesystem::path(path).filename().string();
  return read_scenario_json(json, path, "", command);
}

bool is_for_choose(const std::string& path, bool is_shown) {
  if (!has_threads || !has_advice()) return false;
  if (is_advice_link(path) || has_extension(path, ".csv") || has_extension(path, ".tsv") || has_extension(path, ".log"))
    return true;
  return is_shown && path != new_scenario_path && link_in(path).empty() && view_text(path).empty() && !read_scenario_file(path).scenario;
}

bool can_be_opened(const std::string& path) {
  std::error_code error;
  return path == new_scenario_path || std::filesystem::exists(path, error);
}

/// The files that a view may mean by `named`, the likeliest first. It may come from another folder, user or system, so
/// what was sent with it comes before what the reader has.
std::vector<std::string> sources_of_view(const std::string& named, const std::string& view_file, const std::string& catalogue) {
  namespace fs = std::filesystem;
  if (named == new_scenario_path) return {named};
  const fs::path path = portable_path("", named), folder = fs::path(view_file).parent_path();
  std::vector<std::string> files = {(folder / path.filename()).string(), path.string()};
  if (path.is_relative()) files.insert(files.begin(), (folder / path).string());
  // The reader has its own copies of what is shipped: courses/locks/puzzles/pause.json is beside the catalogue.
  const std::string whole = '/' + path.generic_string();
  for (std::size_t slash = 0; !catalogue.empty() && slash < whole.rfind('/'); slash = whole.find('/', slash + 1))
    files.push_back(fs::path(catalogue + "/.." + whole.substr(slash)).lexically_normal().string());
  if (const std::optional<std::string> shipped = story_named(path.stem().string(), catalogue)) files.push_back(*shipped);
  std::erase_if(files, [](const std::string& file) { return !can_be_opened(file); });
  return files;
}

}  // namespace

Errands::Opened Errands::run_draft(const std::string& line, const LockCommand& command, Meter& meter) {
  std::optional<Draft> draft = read_draft(line);
  const ReadView view = draft ? read_view(compact_text(draft->view)) : ReadView();
  if (!view.view) return {"draft", nullptr, "The draft is damaged, or from a later version of Lockstep.\n", ""};
  ReadResult read = read_scenario_json(draft->original, draft->file, directory_of(draft->file), command);
  if (!read.scenario) return {draft->file, nullptr, format_problems(draft->file, read.problems), ""};
  try {
    return {view.view->scenario, record_beside(std::move(*read.scenario), meter), "", compact_text(draft->view), std::move(draft->document)};
  } catch (const RunError& stopped) {
    return {draft->file, nullptr, std::string(stopped.what()) + "\n", ""};
  }
}

/// `path`: what to open again, unless the scenario is that of a file.
Errands::Opened Errands::run_carried(OpenedLink carried, const std::string& path, const LockCommand& command, Meter& meter) {
  const std::string file = carried.is_of_file ? carried.scenario->file : path;
  Document document = carried.is_of_file ? read_document(file, command) : Document();
  if (!carried.is_of_file) document.values = carried.experiment_file;
  try {
    return {file, record_beside(std::move(*carried.scenario), meter), "", carried.view, std::move(document)};
  } catch (const RunError& stopped) {
    return {file, nullptr, std::string(stopped.what()) + "\n", ""};
  }
}

Errands::Opened Errands::read_and_run(const std::string& path, const std::string& catalogue, const std::string& puzzles, const LockCommand& command, Meter& meter) {
  if (is_draft_line(path)) return run_draft(path, command, meter);
  if (const std::string text = link_in(path); !text.empty()) {
    OpenedLink link = open_link(text, catalogue, puzzles, command);
    if (!link.scenario) return {"link", nullptr, link.problem + "\n", ""};
    const std::string file = link.scenario->file;
    Opened opened = run_carried(std::move(link), file, command, meter);
    opened.document.is_of_link = true;
    return opened;
  }
  if (const std::string text = view_text(path); !text.empty()) {
    const ReadView view = read_view(text);
    if (!view.view) return {path, nullptr, path + ": " + view.problem + "\n", ""};
    const std::vector<std::string> sources = sources_of_view(view.view->scenario, path, catalogue);
    if (const Json whole = values_in_text(text); whole.contains("scenario") && whole["scenario"].is_object()) {
      OpenedLink carried = open_view_with_scenario(whole, path, sources, puzzles, command);
      if (!carried.scenario) return {path, nullptr, path + ": " + carried.problem + "\n", ""};
      Opened opened = run_carried(std::move(carried), path, command, meter);
      note_outside_files(whole, path, opened.document);
      return opened;
    }
    if (sources.empty()) return {path, nullptr, fmt::format("{}: its scenario {} was not found\n", path, view.view->scenario), ""};
    const std::string& scenario = sources.front();
    if (!view_text(scenario).empty()) return {path, nullptr, path + ": names another view file\n", ""};
    Opened opened = read_and_run(scenario, catalogue, puzzles, command, meter);
    opened.view = text;
    return opened;
  }
  if (std::optional<real::StoredRun> stored = real::read_stored_run(path)) {
    if (!stored->run) return {path, nullptr, stored->problem + "\n", ""};
    return {path, std::make_shared<const Recording>(std::move(stored->scenario), std::move(*stored->run)), "", ""};
  }
  const bool is_lock = is_lua_file_name(path);
  // Read first: a change between the two reads then counts as a change on disk.
  Document document = read_document(path, command);
  ReadResult read = path == new_scenario_path ? read_new_scenario(command)
                    : is_lock                 ? read_scenario_of_lock(path, command)
                                              : read_scenario_file(path, command);
  if (!read.scenario) return {path, nullptr, format_problems(path, read.problems), ""};
  try {
    return {is_lock ? std::string(new_scenario_path) : path, record_beside(std::move(*read.scenario), meter), "", "", std::move(document)};
  } catch (const RunError& stopped) {
    return {path, nullptr, std::string(stopped.what()) + "\n", ""};
  }
}

Errands::Opened Errands::run_changed(const std::string& path, const std::vector<Change>& changes, const LockCommand& command, Meter& meter) {
  ReadValues values = read_values_of_file(path, command);
  if (!values.json) return {path, nullptr, format_problems(path, values.problems), ""};
  if (const AppliedChanges applied = apply_changes(changes, *values.json, command); !applied.problems.empty())
    return {path, nullptr, format_problems(path, applied.problems), ""};
  if (values.json->is_object()) remove_experiment(*values.json);
  ReadResult read = read_scenario_json(*values.json, stem_of(path) + "-run.json", directory_of(path), command);
  if (!read.scenario) return {path, nullptr, format_problems(path, read.problems), ""};
  try {
    Opened opened{std::string(new_scenario_path), record_beside(std::move(*read.scenario), meter), "", ""};
    opened.document.outside_files = read_document(path).outside_files;
    return opened;
  } catch (const RunError& stopped) {
    return {path, nullptr, std::string(stopped.what()) + "\n", ""};
  }
}

void Errands::open(const std::string& path, const std::vector<Change>& changes) {
  Screens& screens = app_.model.screens;
  if (!is_draft_line(path) && is_for_choose(path, screens.shows_advice())) {
    screens.open_page<AdviceForm>();
    return is_advice_link(path) ? app_.advice()->open_link(path) : app_.advice()->take_files({path});
  }
  screens.close_page<AdviceForm>();
  if (is_lua_file_name(path) && app_.model.has_run()) return open_lua(path);
  begin_opening(path, changes);
}

void Errands::begin_opening(const std::string& path, const std::vector<Change>& changes) {
  refresh_state();
  if (!app_.model.may_leave([this, path, changes] { begin_opening(path, changes); })) return;
  if (opening_) {
    next_ = path;
    meter_->give_up();
    return;
  }
  if (!app_.model.has_run()) app_.model.status = Status::loading;
  path_before_ = app_.model.files.path;
  app_.model.files.path = wanted_ = path;
  is_reloading_ = false;
  // web/site/puzzle.js fills a browser's folder.
  const std::string puzzles = !has_threads ? "/puzzles" : app_.model.host.course;
  meter_ = std::make_shared<Meter>();
  opening_ = run_in_background([path, changes, puzzles, catalogue = app_.model.host.catalogue, command = lock_command, meter = meter_] {
    return changes.empty() ? read_and_run(path, catalogue, puzzles, command, *meter) : run_changed(path, changes, command, *meter);
  });
}

void Errands::open_dropped(const std::vector<std::string>& paths) {
  const auto is_measured = [this](const std::string& path) { return is_for_choose(path, app_.model.screens.shows_advice()); };
  if (paths.empty()) return;
  if (!is_measured(paths.front())) return open(paths.front());
  app_.model.screens.open_page<AdviceForm>();
  app_.advice()->take_files(paths);
}

void Errands::take_opened(Opened opened) {
  Model& model = app_.model;
  if (is_reloading_ && (model.edited.has_unsaved_edits || !model.drafts.current.empty() || model.files.question || model.edited.is_visiting)) {
    watched_state_.clear();  // the user has gone on meanwhile
    return;
  }
  if (!opened.recording && !opened.problems.empty()) {
    model.fail(std::move(opened.problems));
    model.files.path = opened.path;
    return;
  }
  if (!opened.recording) {
    model.status = model.has_run() ? Status::showing : Status::empty;
    model.files.path = path_before_;
    model.notice = "stopped: " + opened.path;
    return;
  }
  Document& document = opened.document;
  document.lock_command = lock_command;
  bool asks_for_run = !opened.view.empty() || (!model.has_run() && (model.screens.is_presenting() || model.comparison.real.recording));
  if (is_reloading_) {
    asks_for_run = model.screens.is_on_run();
    document.exports = model.files.document.exports;
    document.exported = model.files.document.exported;
    const std::string changed = file_changed_on_disk(model.files.document);
    model.show_reloaded(std::move(opened.recording));
    add_notice("reloaded " + file_name_in(changed.empty() ? wanted_ : changed) + ", which has changed on disk");
  } else {
    const bool is_own = !is_draft_line(wanted_) && can_be_opened(wanted_) && wanted_ != new_scenario_path && !is_shipped(wanted_);
    if (is_own) note_recent(wanted_);
    // A link or view file may be somebody else's, so it does not choose the file that Save replaces.
    if (!model.edits_in_place() || !(is_draft_line(wanted_) || (is_own && opened.view.empty()))) document.path.clear();
    model.show(std::move(opened.recording));
    model.experiment.chart.clear();
  }
  model.files.shown_path = opened.path;
  model.files.path = document.path.empty() ? opened.path : document.path;
  model.files.experiment_file = document.values.contains("experiment") ? document.values : Json();
  model.files.document = std::move(document);
  if (!model.files.experiment_file.is_null() && !asks_for_run) model.go_to(ExperimentScreen());
  if (opened.view.empty()) return;
  // The address of a browser's page is a link with the edits of its draft.
  const std::deque<std::string>& drafts = model.drafts.earlier;
  auto own = std::find(drafts.begin(), drafts.end(), wanted_);
  if (own == drafts.end()) own = std::find_if(drafts.begin(), drafts.end(), [this](const auto& one) { return have_same_edits(one, wanted_); });
  const std::string draft = own == drafts.end() ? "" : *own;
  if (!draft.empty()) model.files.document.is_of_link = false;
  app_.perform(action::apply_view(opened.view));
  // A draft leaves the list only once its edits are in the editor.
  if (model.notice.empty() && std::erase(model.drafts.earlier, draft) > 0) model.drafts.current = draft;
}

bool Errands::is_opening() const {
  const Model& model = app_.model;
  return opening_ || model.edited.is_applying_view || model.awaited_view ||
         std::any_of(model.wishes.begin(), model.wishes.end(), [](const Wish& wish) { return wish.kind == Wish::Action::open; });
}

void Errands::work() {
  Model& model = app_.model;
  if (stop_requests_seen_ != model.stop_requests) {
    stop_requests_seen_ = model.stop_requests;
    if (opening_) meter_->give_up();
  }
  // A wish is about the document that is shown, so the next one waits for it.
  if (opening_ && model.wishes.empty() && opening_->wait_for(std::chrono::seconds(0)) == std::future_status::ready) {
    Opened opened = opening_->get();
    opening_.reset();
    take_opened(std::move(opened));
    if (const auto next = std::exchange(next_, std::nullopt); next && !model.screens.shows_advice()) open(*next);
  }
  model.files.progress = opening_ ? meter_->words() : "";
  while (!model.wishes.empty()) {
    const Wish wish = model.wishes.front();
    model.wishes.pop_front();
    switch (wish.kind) {
      case Wish::Action::open:
        model.screens.close_page<CoursePage>();
        if (!wish.argument.empty()) open(wish.argument);
        break;
      case Wish::Action::open_document:
        model.screens.close_pages();
        if (!wish.argument.empty()) begin_opening(wish.argument, {});
        break;
      case Wish::Action::save_png:
        if (std::string png = draw_png_(); !png.empty()) model.export_file(export_path(model, wish.argument, ".png"), std::move(png));
        break;
      case Wish::Action::write:
        write(wish.request);
        break;
      case Wish::Action::answer:
        take_answer(wish.argument);
        break;
      case Wish::Action::list_lessons:
        list_lessons();
        break;
      case Wish::Action::open_next:
      case Wish::Action::open_previous:
        step_in_catalogue(wish.kind == Wish::Action::open_next ? 1 : -1);
        break;
      case Wish::Action::list_folder:
        list_folder(wish.argument);
        break;
      case Wish::Action::open_course:
        if (const std::string problems = open_course(wish.argument); !problems.empty())
          model.notice = problems.substr(0, problems.find('\n'));
        break;
      case Wish::Action::quit:
        quit();
        break;
    }
  }
  if (!model.is_open(Dialog::palette)) model.files.save_ends_document = false;
  if (!model.frame.is_pointer_down) store_state();  // a drag changes the draft in every frame
}

void Errands::open_lua(const std::string& path) {
  Json holder = Json::object();
  use_lua(holder, path);
  if (const std::optional<LuaLock> lock = lua_lock_of(holder))
    app_.perform(action::load_lua(*lock));
  else
    app_.model.notice = "cannot read " + path + " as a script of at most 128 kB";
}

void Errands::list_folder(const std::string& path) {
  namespace fs = std::filesystem;
  std::error_code error;
  const fs::path folder = fs::weakly_canonical(fs::absolute(path.empty() ? "." : path, error), error);
  std::vector<FolderEntry> entries;
  constexpr std::size_t entries_max = 2000;
  for (fs::directory_iterator file(folder, error); !error && file != fs::directory_iterator(); file.increment(error)) {
    const std::string name = file->path().filename().string();
    std::error_code unreadable;
    const bool is_folder = file->is_directory(unreadable);
    if (!name.starts_with('.') && (is_folder || is_json_file_name(name) || has_extension(name, ".jsonl") || is_lua_file_name(name)))
      entries.push_back({name, file->path().string(), is_folder});
    if (entries.size() == entries_max) break;
  }
  if (error) app_.model.notice = "cannot list " + folder.string();
  std::sort(entries.begin(), entries.end(), [](const FolderEntry& a, const FolderEntry& b) {
    return a.is_folder != b.is_folder ? b.is_folder : a.name < b.name;
  });
  if (folder != folder.root_path()) entries.push_back({"..", folder.parent_path().string(), true});
  app_.model.files.folder = folder.string();
  app_.model.files.folder_entries = std::move(entries);
}

void Errands::step_in_catalogue(int by) {
  Model& model = app_.model;
  if (model.files.lessons.empty()) list_lessons();
  const std::vector<Lesson>& all = model.files.lessons;
  const auto shown = std::find_if(all.begin(), all.end(), [&model](const Lesson& one) {
    return model.has_run() && one.name == model.recording->scenario.name;
  });
  const std::ptrdiff_t next = shown == all.end() ? 0 : shown - all.begin() + by;
  if (next >= 0 && next < std::ssize(all)) return open(all[static_cast<std::size_t>(next)].file);
  model.notice = by > 0 ? "the catalogue ends here" : "the catalogue begins here";
}

void Errands::list_lessons() {
  app_.model.files.lessons = lessons_in(app_.model.host.catalogue);
  app_.model.files.experiments = lessons_in(experiments_beside(app_.model.host.catalogue));
}

}  // namespace lockstep::viz
