// The part of the viewer that touches files and threads: opens scenarios, runs them beside the frames, writes
// pictures. The frame loop calls `work` between two frames and is never kept waiting.
#pragma once

#include <functional>
#include <future>
#include <optional>
#include <string>
#include <vector>

#include "sim/scenario/variation.hpp"
#include "viz/shell/app.hpp"
#include "viz/shell/meter.hpp"

namespace lockstep::viz {

class Errands {
 public:
  /// `save_png`: writes the window as it is, gives false when it cannot.
  Errands(App& app, std::function<bool(const std::string&)> save_png) : app_(app), save_png_(std::move(save_png)) {}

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
  ~Errands() {
    if (meter_) meter_->give_up();
  }
  Errands(const Errands&) = delete;
  Errands& operator=(const Errands&) = delete;
  bool is_busy() const { return opening_.has_value() || app_.is_busy(); }
  bool wants_to_quit() const { return wants_to_quit_; }

  /// Called with the path of each file that has been written; may be empty.
  std::function<void(const std::string&)> on_saved;

 private:
  struct Opened {
    std::string path;
    RecordingPtr recording;  // null: there were problems
    std::string problems;
    std::string view;  // the text of a view file that named the scenario
    Json experiment_file{};
  };
  static Opened read_and_run(const std::string& path, const std::string& catalogue, Meter& meter);
  static Opened run_changed(const std::string& path, const std::vector<Change>& changes, Meter& meter);
  void write_text(const std::string& path, const std::string& text);
  void report_saving(const std::string& path, bool is_saved);
  void open_lua(const std::string& path);
  void list_folder(const std::string& path);
  void list_lessons();
  void step_in_catalogue(int by);
  void store_state();

  App& app_;
  std::function<bool(const std::string&)> save_png_;
  std::shared_ptr<Meter> meter_;  // of the run that is being opened
  std::optional<std::future<Opened>> opening_;
  std::string path_before_;
  std::string state_folder_, stored_drafts_;
  std::optional<std::string> next_;  // asked for while another one was being opened
  std::uint64_t stop_requests_seen_ = 0;
  bool wants_to_quit_ = false;
};

}  // namespace lockstep::viz
