// The state of stepping by hand: what is in flight at the cursor, the moves on offer, and the puzzle if there is one.
// A move is an edit like any other, so the editor's Undo, Save and Share apply.
#pragma once

#include <map>
#include <memory>
#include <optional>

#include "lab/report/stage/walkthrough.hpp"
#include "lab/teach/course/puzzle.hpp"
#include "lab/teach/schedule/client_code.hpp"
#include "lab/teach/schedule/events.hpp"
#include "lab/teach/schedule/moves.hpp"
#include "viz/panels/lab_desk.hpp"

namespace lockstep::viz {

/// One message, or those of one request to a quorum.
struct MessageRow {
  std::string name;  ///< of its controls: "alice>n1,n2"
  std::string route, label, state;
  std::vector<schedule::Flight> flights;
  std::vector<schedule::Move> moves;
};

/// Everything about the instant at the cursor.
struct Situation {
  static constexpr std::size_t messages_max = 40;

  TrueTime at{};
  std::vector<MessageRow> together, singly;
  std::size_t further_messages = 0;
  std::vector<schedule::Sentence> sentences;
  std::optional<schedule::Sentence> deadline;
  std::vector<schedule::ClientCode> code;
  std::map<ProcessId, std::vector<schedule::Move>> moves;  ///< of the processes that have a box of their own
  bool is_last = false;
};

struct PuzzleState {
  std::shared_ptr<const course::Puzzle> puzzle;
  RecordingPtr won;                  ///< the last run that has solved it
  const course::Fix* fix = nullptr;  ///< that the run on the screen has
  bool is_changed = false;           ///< in a way that the puzzle does not offer
  std::optional<TrueTime> reached;   ///< the goal, by that run
};

class ScheduleDesk {
 public:
  explicit ScheduleDesk(std::shared_ptr<LabDesk> lab) : lab_(std::move(lab)) {}

  void add_actions(ActionList& list);
  /// Between two frames, after the editor's.
  void pump(Model& model);
  /// For the next pump. Needs: it is one of the situation's.
  void choose(const schedule::Move& move) { chosen_ = move; }
  bool is_busy() const { return chosen_ || destination_; }

  /// Null until the tab or the code pane has been opened.
  const stage::Walkthrough* run() const { return run_.get(); }
  const Situation& situation() const { return situation_; }
  const PuzzleState& puzzle() const { return puzzle_; }

 private:
  schedule::Moves moves_at(TrueTime at) const;
  void choose_first(Model& model, schedule::Move::Kind kind);
  void open(Model& model);
  void follow(Model& model);
  void follow_puzzle();
  void describe(TrueTime at);
  void make(Model& model, const schedule::Move& move);
  void pick_fix(Model& model, std::size_t number);
  void note_address_of_fix(Model& model, std::size_t number) const;
  void go_on(Model& model, Json version, std::string label, TrueTime at);

  std::shared_ptr<LabDesk> lab_;
  std::uint64_t opening_ = 0, stop_requests_ = 0;
  std::size_t winning_version_ = 0;
  std::unique_ptr<const stage::Walkthrough> run_;
  std::unique_ptr<const schedule::Events> events_;
  Situation situation_;
  PuzzleState puzzle_;
  std::optional<schedule::Move> chosen_;
  std::optional<TrueTime> destination_;      // of the cursor, once the new version has run
  std::map<std::size_t, TrueTime> cursors_;  // where each version was left, for Undo
};

}  // namespace lockstep::viz
