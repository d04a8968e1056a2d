// The part of the viewer that touches files and threads: opens scenarios, runs them beside the frames, writes
// pictures. The frame loop calls `work` between two frames and is never kept waiting.
#pragma once

#include <functional>
#include <future>
#include <optional>
#include <string>
#include <vector>

#include "lab/scenario/variation.hpp"
#include "viz/document/work_store.hpp"
#include "viz/editor/view_link.hpp"
#include "viz/shell/app.hpp"
#include "viz/shell/meter.hpp"

namespace lockstep::viz {

class Errands {
 public:
  /// `draw_png`: the window as it is, as a file's bytes; empty before the first frame.
  Errands(App& app, std::function<std::string()> draw_png) : app_(app), draw_png_(std::move(draw_png)) {}

  /// Begins to read and run the scenario; what is shown stays until that is done. A Lua file becomes the lock
  /// of the scenario that is open. Measurements go to the form "Which TTL do I need?", and so does a system file
  /// while that is shown. With `changes`, the run that they make of a file is a new scenario.
  void open(const std::string& path, const std::vector<Change>& changes = {});
  /// The form takes them all; of others, the first is opened.
  void open_dropped(const std::vector<std::string>& paths);
  /// Lesson mode; an empty folder means the model's course. Returns the course's problems; empty: it is shown.
  std::string open_course(const std::string& folder);
  /// From now on progress and drafts are kept in this folder; the drafts that it has are offered.
  void keep_state_in(std::string folder);
  /// Takes over what is finished, and does what the model wishes.
  void work();
  /// Reloads the open file if it has changed, and lists other windows' work. True: there is something new to draw.
  bool watch_files();
  ~Errands() {
    refresh_state();
    if (meter_) meter_->give_up();
  }
  Errands(const Errands&) = delete;
  Errands& operator=(const Errands&) = delete;
  bool is_busy() const { return opening_.has_value() || app_.is_busy(); }
  /// A scenario is being opened, or brought to the screen that its view names.
  bool is_opening() const;
  bool wants_to_quit() const { return wants_to_quit_; }

  /// Called with the path of each file that has been written; may be empty.
  std::function<void(const std::string&)> on_saved;
  /// Save asks for a name for their scenarios, as for those of the model's catalogue and course.
  std::vector<std::string> shipped_folders;
  /// Of --lock-command: it replaces the lock of each scenario file that is opened.
  LockCommand lock_command;

 private:
  struct Opened {
    std::string path;
    RecordingPtr recording;  // null: there were problems
    std::string problems;
    std::string view;  // the text of a view file that named the scenario
    Document document{};
  };
  static Opened read_and_run(const std::string& path, const std::string& catalogue, const std::string& puzzles, const LockCommand& command, Meter& meter);
  static Opened run_carried(OpenedLink carried, const std::string& path, const LockCommand& command, Meter& meter);
  static Opened run_draft(const std::string& line, const LockCommand& command, Meter& meter);
  static Opened run_changed(const std::string& path, const std::vector<Change>& changes, const LockCommand& command, Meter& meter);
  void begin_opening(const std::string& path, const std::vector<Change>& changes);
  void take_opened(Opened opened);
  bool is_shipped(const std::string& path) const;
  void write(WriteRequest request, const Fingerprints& agreed = {});
  void take_answer(const std::string& answer);
  void quit();
  /// The notice of a save stays in front of it.
  void add_notice(const std::string& text);
  void open_lua(const std::string& path);
  void list_folder(const std::string& path);
  void list_lessons();
  void step_in_catalogue(int by);
  void store_state();
  std::string store_progress(const Json& progress);
  bool refresh_state();
  void note_recent(const std::string& path);

  App& app_;
  std::function<std::string()> draw_png_;
  std::shared_ptr<Meter> meter_;  // of the run that is being opened
  std::optional<std::future<Opened>> opening_;
  std::string path_before_;
  std::string wanted_;  // what is being opened, as it was asked for
  bool is_reloading_ = false;
  std::string watched_state_, saved_notice_;
  std::string state_folder_;
  std::optional<WorkStore> store_;
  Json progress_ = Json::object();  // as this window last read or stored it
  std::optional<std::string> next_;  // asked for while another one was being opened
  std::uint64_t stop_requests_seen_ = 0;
  bool wants_to_quit_ = false;
};

}  // namespace lockstep::viz
