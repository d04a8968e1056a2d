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
#include "lab/report/picture/look.hpp"
#include "lab/report/picture/recording.hpp"
#include "lab/report/picture/still.hpp"
#include "lab/report/picture/timeline.hpp"
#include "lab/report/picture/view.hpp"
#include "viz/document/document.hpp"
#include "viz/editor/fault_edits.hpp"
#include "viz/rerun/lessons.hpp"
#include "viz/rerun/view_file.hpp"
#include "viz/shell/panes.hpp"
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

/// A question before something is lost.
struct Confirmation {
  struct Answer {
    std::string name, label;
  };
  std::string title, place{};
  std::vector<std::string> reasons{};
  std::vector<Answer> answers{};  ///< besides Cancel; the first is "yes"
  WriteRequest request{};
  Fingerprints seen{};            ///< its files when the question was asked
  std::function<void()> go_on{};  ///< after "yes", if the question is not about a write
};

struct FailedWrite {
  std::string reason;  ///< empty: none has failed
  bool leaves_edits_unsaved = false;
};

struct FolderEntry {
  std::string name, path;
  bool is_folder = false;
};

/// A run of `lockstep confirm`, to be shown below the simulation.
struct RealRun {
  RecordingPtr recording;  ///< null: there is none
  /// Where the two part, in a sentence. A pointer, so that the browser's module does without the function.
  std::string (*parting)(const Trace& simulated, const Trace& real) = nullptr;
};

/// What the runs of an experiment say of its expectations.
struct ExperimentOutcome {
  struct Failed {
    std::string pointer, text;
  };
  Json version;  ///< of the editor; null: none has been run
  bool is_complete = false;
  std::vector<Failed> failed{};
};

/// The address of a run that is reached from another screen: a puzzle's fix, or one of several compared runs.
struct IndirectAddress {
  Json view;  ///< as a link has it
  std::uint64_t opening = 0;
  std::size_t version = 0;  ///< of the editor, while which it holds
};

enum class Status : std::uint8_t { empty, loading, showing, failed };

/// What fills the window: the open scenario's run, its experiment, or several runs on one time axis.
enum class Screen : std::uint8_t { run, experiment, runs };

struct Model {
  // What is shown.
  Status status = Status::empty;
  std::string path;                             ///< the scenario file
  std::string shown_path;  ///< of the run on the screen; differs from `path` while that opens, or if it failed to
  std::string problems;                         ///< failed: what is wrong with it, as the batch tool prints it
  RecordingPtr recording;                       ///< null until the first one is there
  RecordingPtr whole;                           ///< while its end is hidden: the run that `recording` begins; else null
  RecordingPtr previous;                        ///< the run before the last edit; may be null
  RealRun real;                                 ///< until another scenario is shown
  Json experiment_file;                         ///< the open file as it is written, if it has an experiment; else null
  Screen screen = Screen::run;
  std::vector<RecordingPtr> compared;           ///< those of Screen::runs
  std::vector<std::string> compared_labels;
  std::size_t compared_focus = 0;               ///< the one that was asked for
  std::optional<ViewFile::Comparison> comparison;  ///< how a view names them; nothing: it cannot
  Json proposed_experiment;                     ///< that those two screens show; null: the scenario has it
  ExperimentOutcome outcome;
  bool save_awaits_outcome = false;
  std::string chart;                            ///< the check or metric of Screen::experiment; empty: those of the file
  std::string answer;                           ///< what those two screens say first
  Json observed_expectations;                   ///< of that experiment, by variant; null until all its runs are done
  bool is_visiting = false;                     ///< the run is one of `compared`, and the open file is set aside

  // Where the reader is.
  Scale scale = Scale::linear;
  Axis axis;
  View view;
  float scroll = 0;  ///< of the lanes, in em
  Cursor cursor;
  std::optional<std::size_t> selected;         ///< a fact
  std::optional<std::size_t> explained;        ///< a violation; nothing: the headline's
  std::shared_ptr<const CauseSteps> explained_cause;  ///< of that; null until it is known
  std::optional<ProcessId> lane;               ///< stepping stays on it
  std::optional<TimelineInput::Range> range;                  ///< a stretch that was marked, for its statistics
  std::shared_ptr<const Relations> relations;  ///< to the selected fact, when shown
  std::array<std::optional<Bookmark>, 10> bookmarks;

  // How it is shown.
  Theme theme = Theme::dark;
  bool own_time = false;
  bool shows_details = false;
  bool shows_messages = true;
  bool shows_all_lanes = false;  ///< also those that are alike, and everybody in a crowd
  bool shows_causes = false;  ///< causal past and future of the selected fact
  bool shows_panels = true;
  bool shows_more = false;     ///< every tab
  std::string tab = "story";   ///< the open one, while the editor is closed
  bool is_presenting = false;  ///< everything but the stage is hidden
  bool is_small = false;       ///< the window has room for one pane
  bool is_touch = false;
  bool steps_by_hand = false;  ///< that tab is open: the cursor goes message by message, and nothing tells what comes later
  std::string sentence;        ///< then: what has just happened
  bool is_puzzle_solved = false;
  std::optional<std::size_t> tried_fix;  ///< the editor's version that is a solved puzzle with one of its fixes
  bool shows_all_steps = false;  ///< on the stage, and not only the story
  std::string filter;  ///< words, or a pattern of events: viz/story/filter.hpp, viz/story/pattern.hpp
  std::shared_ptr<const Matches> matches;  ///< null: no filter
  std::size_t match_count = 0;  ///< events; of a pattern: times that it happens

  // Editing.
  bool is_editing = false;           ///< the editor is open
  std::string editor_section;        ///< the one that is unfolded; empty: none
  std::string editor_process;        ///< whose steps or clocks it shows
  bool is_pointer_down = false;
  bool can_undo = false, can_redo = false;
  std::string saved_name;            ///< of the file that the edits were saved to; empty: there is none
  std::vector<FaultBar> fault_bars;  ///< of the version being edited, which may not have run yet
  Duration new_fault_length{0};
  std::string side_effect;  ///< of the last edit; see viz/story/doubts.hpp
  std::string edit_problem;  ///< why that version cannot be run; the timeline shows an earlier one
  bool has_unsaved_edits = false;
  std::string edits;  ///< how the version being edited differs from the original; empty: not at all
  std::string draft;                       ///< those edits, as a line that Wish::Action::open takes; empty: none
  std::deque<std::string> earlier_drafts;  ///< of scenarios that were open before; the newest last
  std::map<std::string, std::string> draft_times;  ///< when each was stored, in words
  std::string store_failure;                       ///< why drafts cannot be stored; empty: they can

  // The address.
  bool has_address = false;  ///< as in a browser
  std::string address;       ///< then: the fragment of a URL that opens this screen; empty: there is none
  std::optional<IndirectAddress> indirect_address;
  bool is_applying_view = false;         ///< its versions are being run
  std::optional<ViewFile> awaited_view;  ///< it has been applied, but for its comparison or fix

  // Files.
  Document document;
  bool is_scripted = false;         ///< by --gui-script, which is never asked and replaces no open file
  bool save_ends_document = false;  ///< the save that is being named comes before a new scenario
  std::optional<Confirmation> question;
  FailedWrite failed_write;
  std::vector<std::string> recent_files;  ///< the newest first
  bool shows_recent_work = false;

  // Moving by itself.
  bool is_playing = false;
  double speed = 1;  ///< 1: a screen in twenty seconds

  // What lies over it.
  bool palette_is_open = false;
  std::string palette_text;
  std::string palette_action;       ///< the palette asks for its argument; empty: for an action
  std::uint32_t palette_uses = 0;   ///< counts the questions, so that each gets a fresh text field
  std::size_t palette_row = 0;      ///< what Enter chooses
  bool palette_lists_files = false;  ///< instead of the catalogue's pictures
  bool help_is_open = false;
  std::string menu;    ///< the open one; empty: none
  std::string notice;  ///< one line at the bottom: what the last action did

  Signs signs;  ///< what the timeline shows just now

  // What goes on beside the frames.
  std::string opening, rerunning;   ///< how far a run is: of a file, of the lab; empty: none, or it is done at once
  std::uint64_t stop_requests = 0;  ///< counts; whoever works beside the frames compares it, and stops

  std::string catalogue;        ///< the folder of the stories
  std::vector<Lesson> lessons;  ///< those in it; empty until somebody wished for them
  std::vector<Lesson> experiments;  ///< those beside it, likewise
  std::string course;           ///< the folder of lesson mode's course; empty: there is no lesson mode
  bool shows_course = false;    ///< instead of all else
  bool has_seen_course = false;
  bool shows_choose = false;    ///< the form "Which TTL do I need?", instead of all else
  std::string folder;           ///< the one that the file chooser shows
  std::vector<FolderEntry> folder_entries;

  std::deque<Wish> wishes;
  std::string host_request;  ///< for the window or page, which clears it: "full-screen", "upload", "home", "choose"
  std::uint64_t version = 0;  ///< counts what `show` and `fail` did; a panel compares it to see a new recording
  std::uint64_t openings = 0;  ///< counts `show` alone
  std::uint64_t start_opening = 0;  ///< the one that is the start screen

  // Changes that keep the rest consistent.
  void show(RecordingPtr next);     ///< from its beginning
  /// The same scenario run again. Unless the user has moved the view, it fits the new run once the pointer is released.
  /// The run before becomes `previous`, unless a drag has only passed it.
  void replace(RecordingPtr next, bool continues_drag = false);
  void go_to(Screen next);
  /// Screen::runs, with all their activity in view.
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
  void open_palette(std::string action = "", std::string text = "");
  /// With a lane for each process, unless they are a crowd.
  void open_editor();
  /// Opens the editor, with all activity on a linear scale.
  void begin_editing();
  /// From the start, unless the user has moved the cursor.
  void present();
  /// Likewise.
  void step_by_hand();
  /// Also closes the tab for stepping by hand.
  void stop_presenting() {
    is_presenting = is_playing = steps_by_hand = false;
    start_opening = 0;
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
  const CauseSteps& cause() const { return explained_cause ? *explained_cause : recording->steps; }
  /// Moves the view, if it does not show all of that cause.
  void reveal_cause();
  /// What the timeline shows of the open run, or of each compared one.
  StillOptions figure() const;
  /// Of compared runs, the one that was asked for.
  const Recording& shown_run() const { return screen == Screen::runs && compared_focus < compared.size() ? *compared[compared_focus] : *recording; }

  bool has_run() const { return recording != nullptr && recording->fact_count() > 0; }
  const Trace& trace() const { return recording->trace(); }
  bool is_scheduling() const { return steps_by_hand && has_run() && !is_read_only() && !shows_start(); }
  bool can_show(Pane pane) const { return has_run() && (pane == Pane::timeline || !hides_end()) && (pane != Pane::code || !is_read_only()); }
  bool shows(Pane pane) const;
  /// The course or the TTL form, which are not about the open scenario.
  bool shows_page() const { return shows_course || shows_choose; }
  bool has_dialog() const { return palette_is_open || help_is_open || shows_recent_work || !menu.empty(); }
  bool shows_start() const { return is_presenting && openings == start_opening; }
  /// The run was read from a file, so nothing can be changed in it.
  bool is_read_only() const { return has_run() && !whole_run()->trace().is_repeatable(); }
  /// Otherwise Save writes a copy and nothing asks: a browser only downloads, and a script cannot answer.
  bool edits_in_place() const;
  bool has_recent_work() const { return !earlier_drafts.empty() || !recent_files.empty(); }
  bool hides_end() const { return whole != nullptr; }
  /// The run that is open, also while its end is hidden.
  const RecordingPtr& whole_run() const { return whole != nullptr ? whole : recording; }
  /// The lanes as they are shown; nullptr: each by itself.
  const Folding* shown_folding() const { return shows_all_lanes || shows_details ? nullptr : &recording->folding; }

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
