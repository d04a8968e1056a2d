// All that the viewer shows and remembers, as plain data. Drawing reads it, actions change it; it knows no window.
#pragma once

#include <array>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "lab/report/picture/axis.hpp"
#include "lab/report/picture/recording.hpp"
#include "lab/report/picture/still.hpp"
#include "lab/report/picture/timeline.hpp"
#include "lab/report/picture/view.hpp"
#include "viz/shell/model_parts.hpp"
#include "viz/shell/panes.hpp"
#include "viz/shell/screen.hpp"
#include "viz/story/picture_names.hpp"

namespace lockstep::viz {

/// Where in the run the reader is: everything that is shown is shown as of here.
struct Cursor {
  TrueTime at{};
  std::size_t fact = 0;  ///< the last one that has happened; several may share one instant
};

/// A place in a run that a script can go back to. View files keep them.
struct Bookmark {
  TrueTime at{};
  View view;
  Scale scale{};
};

/// What is asked of whoever may touch files and windows; done after the frame.
struct Wish {
  enum class Action : std::uint8_t { open, open_document, save_png, write, answer, list_lessons, quit, list_folder, open_course, open_next, open_previous };
  Action kind{};
  std::string argument{};  ///< a path; answer: its name
  WriteRequest request{};  ///< write
};

/// What is asked of the window or the browser's page.
enum class HostRequest : std::uint8_t { none, full_screen, upload, home, advice, next_puzzle };

enum class Status : std::uint8_t { empty, loading, showing, failed };

struct Model {
  // The run that is shown. show(), replace() and fail() write these.
  Status status = Status::empty;
  std::string problems;        ///< failed: what is wrong with it, as the batch tool prints it
  RecordingPtr recording;      ///< null until the first one is there
  RecordingPtr whole;          ///< while its end is hidden: the run that `recording` begins; else null
  RecordingPtr previous;       ///< the run before the last edit; may be null
  std::string side_effect;     ///< of the last edit; see viz/story/doubts.hpp
  std::uint64_t version = 0;   ///< counts what `show` and `fail` did; a panel compares it to see a new recording
  std::uint64_t openings = 0;  ///< counts `show` alone

  // Where the reader is. Actions write these.
  Screens screens;
  Dialog dialog = Dialog::none;
  Scale scale = Scale::linear;
  Axis axis;
  View view;
  float scroll = 0;  ///< of the lanes, in em
  Cursor cursor;
  std::optional<std::size_t> selected;         ///< a fact
  std::optional<std::size_t> explained;        ///< a violation; nothing: the headline's
  std::shared_ptr<const Cause> explained_cause;  ///< of that; null until it is known
  std::optional<ProcessId> lane;               ///< stepping stays on it
  std::optional<TimelineInput::Range> range;                  ///< a stretch that was marked, for its statistics
  std::shared_ptr<const Relations> relations;  ///< to the selected fact, when shown
  std::array<std::optional<Bookmark>, 10> bookmarks;
  std::string filter;  ///< words, or a pattern of events: viz/story/filter.hpp, viz/story/pattern.hpp
  std::shared_ptr<const Matches> matches;  ///< null: no filter
  std::size_t match_count = 0;  ///< events; of a pattern: times that it happens
  bool is_playing = false;
  double speed = 1;  ///< 1: a screen in twenty seconds

  // The parts that have a writer of their own: see model_parts.hpp.
  HostSettings host;
  FrameState frame;
  DisplaySettings display;
  EditorState editor;
  VersionState edited;
  DraftState drafts;
  AddressState address;
  FileState files;
  ExperimentState experiment;
  ComparisonState comparison;
  ByHandState by_hand;
  PaletteState palette;

  // What anybody may leave for another.
  std::string notice;  ///< one line at the bottom: what the last action did
  std::deque<Wish> wishes;
  HostRequest host_request = HostRequest::none;
  std::uint64_t stop_requests = 0;  ///< counts; whoever works beside the frames compares it, and stops
  std::optional<ViewFile> awaited_view;  ///< it has been applied, but for its comparison or fix

  // Changes that keep the rest consistent.
  void show(RecordingPtr next);     ///< from its beginning
  /// The same scenario run again. Unless the user has moved the view, it fits the new run once the pointer is released.
  /// The run before becomes `previous`, unless a drag has only passed it.
  void replace(RecordingPtr next, bool continues_drag = false);
  /// Needs: it is no page. An experiment or a comparison closes the pages.
  void go_to(Screen next);
  /// A run that is presented or stepped by hand stays so.
  void go_to_run() {
    if (!screens.is_on_run()) go_to(RunScreen());
  }
  /// On one time axis, with all their activity in view.
  void compare(std::vector<RecordingPtr> runs);
  /// As show(), for the open file after a change on disk: the cursor, the view and the bookmarks stay.
  void show_reloaded(RecordingPtr next);
  void open_new_scenario();
  void export_file(std::string file, std::string bytes, bool takes_unused_name = false);
  /// Before the document is replaced. False: its edits would have no stored draft, so the user is asked first.
  bool may_leave(std::function<void()> retry);
  /// Adds it to the earlier drafts.
  void keep_draft(const std::string& line);
  /// Opens the palette; with an action, to ask for its argument.
  void open_palette(const ActionInfo* action = nullptr, std::string text = "");
  void close(Dialog one) {
    if (is_open(one)) dialog = Dialog::none;
  }
  void close_menu() {
    if (has_menu()) dialog = Dialog::none;
  }
  /// With a lane for each process, unless they are a crowd.
  void open_editor();
  /// Opens the editor, with all activity on a linear scale.
  void begin_editing();
  /// From the start, unless the user has moved the cursor.
  void present();
  /// Likewise.
  void step_by_hand();
  /// Where the cursor is.
  void show_only_stage() { go_to(RunScreen{.is_presented = true, .is_by_hand = screens.is_by_hand()}); }
  /// Also closes the tab for stepping by hand.
  void stop_presenting() {
    is_playing = false;
    if (screens.is_on_run()) go_to(RunScreen());
  }
  /// From another screen, it leads to the workspace with this pane. The last pane stays.
  void toggle(Pane pane);
  /// Moves the cursor to the first violation, and zooms until it can be seen.
  void show_failure();
  /// Nothing tells any more what comes after this fact, until show_end().
  void hide_after(std::size_t fact);
  void show_end();
  void fail(std::string problems);
  void set_scale(Scale next);
  void set_cursor(TrueTime at);
  void set_cursor_to_fact(std::size_t fact);
  void select(std::optional<std::size_t> fact);
  void set_filter(const std::string& words);
  /// Forward by `seconds` of the reader's time.
  void advance(double seconds);

  /// Needs: the run has a violation.
  std::size_t explained_violation() const { return explained.value_or(recording->headline.value_or(0)); }
  const Cause& cause() const { return explained_cause ? *explained_cause : recording->cause; }
  /// Moves the view, if it does not show all of that cause.
  void reveal_cause();
  /// What the timeline shows of the open run, or of each compared one.
  StillOptions figure() const;
  /// Of compared runs, the one that was asked for.
  const Recording& shown_run() const { return screens.is_on_comparison() && comparison.focus < comparison.runs.size() ? *comparison.runs[comparison.focus] : *recording; }

  bool has_run() const { return recording != nullptr && recording->fact_count() > 0; }
  const Trace& trace() const { return recording->trace(); }
  bool is_scheduling() const { return screens.is_by_hand() && has_run() && !is_read_only(); }
  bool can_show(Pane pane) const { return has_run() && (pane == Pane::timeline || !hides_end()) && (pane != Pane::code || !is_read_only()); }
  bool shows(Pane pane) const;
  bool is_open(Dialog one) const { return dialog == one; }
  bool has_dialog() const { return dialog != Dialog::none; }
  bool has_menu() const { return dialog >= Dialog::more_menu; }
  bool shows_start() const { return screens.start() != nullptr && screens.start()->opening == openings; }
  /// Its scenario has not been opened yet.
  bool awaits_start() const { return screens.start() != nullptr && screens.start()->opening > openings; }
  /// The run was read from a file, so nothing can be changed in it.
  bool is_read_only() const { return has_run() && !whole_run()->trace().is_repeatable(); }
  /// Otherwise Save writes a copy and nothing asks: a browser only downloads, and a script cannot answer.
  bool edits_in_place() const;
  bool has_recent_work() const { return !drafts.earlier.empty() || !files.recent.empty(); }
  bool hides_end() const { return whole != nullptr; }
  /// The run that is open, also while its end is hidden.
  const RecordingPtr& whole_run() const { return whole != nullptr ? whole : recording; }
  /// The lanes as they are shown; nullptr: each by itself.
  const Folding* shown_folding() const { return display.shows_all_lanes || display.shows_details ? nullptr : &recording->folding; }

 private:
  void find_occurrences();
  void rebuild_axis();
  void stand_on(RecordingPtr part);
  void fit_activity();
  View span_of_cause() const;
  void take_new_version();
  void rewind();

  std::set<Pane> panes_{Pane::timeline}, panes_by_hand_{Pane::stage, Pane::timeline, Pane::code};
  View fitted_;  // the view, as long as the user has not moved it
  bool is_fit_due_ = false;
  bool has_agreed_to_leave_ = false;
};

/// The scenario's title, or its name.
std::string title_of(const Model& model);
/// What the scenario was opened, saved or restored as.
std::string document_name(const Model& model);
/// `file`, or if that is empty, the document's name with this ending.
std::string export_path(const Model& model, const std::string& file, const char* ending);

/// "4.200 s"; with details also what is smaller.
std::string time_words(const Model& model, TrueTime at);
/// A sentence about the run, its times with as many decimals as tell them apart; all of them where details are shown.
std::string plain_words(const Model& model, const Violation& violation);

/// The scale in which most of a story can be read at once: gaps are squeezed where messages could not be seen.
Scale best_scale(const Recording& recording);

/// Which facts a filter leaves in; viz/story/filter.hpp says what can be written.
Matches matches_of(const Recording& recording, const std::string& words);

}  // namespace lockstep::viz
