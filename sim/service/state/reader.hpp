// What a service's servers know, read back from a trace: for the timeline, slides and the viewer's State panel.
//
// A service derives a reader in its own folder (state/reader.cpp), and sim/services/list/state/readers.cpp lists it.
// Those who draw know bars, tables and sentences, and name no service.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "sim/trace/trace.hpp"

namespace lockstep {

enum class StateTone : std::uint8_t {
  plain,
  strong,   ///< a leader, a committed entry
  pending,  ///< a candidate, a wait
  trouble   ///< a deadlock, an expired session
};

/// The lines of bars that a server's lane may have above its keys.
enum class StateRow : std::uint8_t { role, log, locks };
inline constexpr std::size_t state_rows = 3;

/// A bar, which lasts until the next one in its row.
struct StateBar {
  std::vector<std::string> wordings;  ///< the longest first; none: no bar
  StateTone tone = StateTone::plain;
  ProcessId client{};     ///< whose colour it has
  bool is_queue = false;  ///< the stage shows each server's own instead

  friend bool operator==(const StateBar&, const StateBar&) = default;
};

struct StateTable {
  struct Cell {
    std::string text;
    StateTone tone = StateTone::plain;
  };
  std::string title;
  std::vector<std::string> columns;
  std::vector<std::vector<Cell>> rows;
  bool has_boxes = false;  ///< the cells after the first are boxes, like the entries of a log
  std::string note;
};

class StateReader {
 public:
  class Sink {
   public:
    /// From the present event on.
    virtual void set_bar(ProcessId server, StateRow row, StateBar bar) = 0;

   protected:
    ~Sink() = default;
  };

  /// `sink`: nullptr if only tables are wanted.
  StateReader(const Trace& trace, Sink* sink) : trace_(trace), sink_(sink) {}
  virtual ~StateReader() = default;

  /// Each event of the trace, in order.
  void read(const Fact& event);
  /// What changes without an event, between the last one that was read and `now`.
  void pass_time(TrueTime now);

  /// After the events so far, at `now`.
  virtual void add_tables(TrueTime now, std::vector<StateTable>& tables) const = 0;
  /// What has happened in the service so far, in a sentence; empty: nothing of note.
  virtual std::string summary() const { return ""; }
  /// Its bars in StateRow::locks tell who has the record, so a slide needs no other.
  virtual bool replaces_keys() const { return false; }
  /// The servers have chosen another leader, which is what a run without a violation is about.
  virtual bool has_had_election() const { return false; }

 protected:
  static constexpr std::size_t table_rows_max = 30;

  virtual void on_event(const Fact& event) = 0;
  /// After its event.
  virtual void on_detail(const Detail& /*detail*/) {}
  /// A node has executed or deferred a client's request. `request` is its message_sent event.
  virtual void on_request(const Fact& /*request*/) {}
  /// `reply.process` is the node, and `reply.peer` the client.
  virtual void on_reply(const Fact& /*request*/, const Fact& /*reply*/) {}

  bool wants_bars() const { return sink_ != nullptr; }
  void set_bar(ProcessId server, StateRow row, StateBar bar) const {
    if (sink_ != nullptr) sink_->set_bar(server, row, std::move(bar));
  }
  /// What belongs to the whole service stands on the lane of one node that is up.
  void set_shared_bar(StateBar bar);

  const Trace& trace() const { return trace_; }
  std::string name(ProcessId process) const { return std::string(trace_.name_of(process)); }
  std::string name(Resource resource) const { return std::string(trace_.name_of(resource)); }
  std::vector<ProcessId> nodes() const;
  bool is_down(ProcessId node) const { return down_.count(node) != 0; }
  /// "1.25 s", "300 ms".
  static std::string length_text(Duration length);
  /// "1 vote", "2 votes".
  static std::string counted(std::size_t count, std::string_view noun);

 private:
  void match_request(const Fact& event);

  const Trace& trace_;
  std::size_t events_ = 0, details_ = 0;  // that have been read
  Sink* sink_;
  std::map<MessageId, Fact> requests_;  // without a reply yet
  std::set<ProcessId> down_;
  ProcessId shared_lane_{};
  StateBar shared_bar_;
};

}  // namespace lockstep
