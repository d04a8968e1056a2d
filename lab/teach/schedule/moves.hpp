// The user as scheduler. A move adds an ordinary fault to the scenario, or ends one. The fault waits for an event, so
// it still strikes after an edit that shifts the times.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "lab/search/explore/menu.hpp"
#include "lab/teach/schedule/flights.hpp"

namespace lockstep::schedule {

struct Move {
  enum class Kind : std::uint8_t {
    hold,
    deliver,
    drop,
    pause,
    resume,
    crash,
    restart,
    isolate,
    reconnect,
    clock_forward,
    clock_back
  };

  Kind kind{};
  std::vector<Flight> flights{};  ///< of the first three
  ProcessId process{};            ///< of the others
};

/// "Hold", "Clock forward".
std::string_view title_of_move(Move::Kind kind);
/// "pause clients for up to 5 s". Empty: no move adds such a fault.
std::string words_for(const explore::MenuItem& item);

/// Faults that moves have added are named so, with a number.
inline bool is_move(const FaultSpec& fault) { return fault.name.starts_with("move-"); }

struct Moved {
  std::optional<Scenario> scenario;  ///< nothing: refused
  TrueTime at{};                     ///< when it has taken effect
  std::string note;                  ///< why it was refused, or what else it has changed
};

/// The moves at one instant of a run.
class Moves {
 public:
  /// `allowed`: a puzzle's kinds of fault, or null for all. Needs: both outlive this.
  Moves(const picture::Recording& recording, TrueTime now, const explore::Menu* allowed);

  const std::vector<Flight>& flights() const { return flights_; }
  /// Those that apply to all of them. The first is that of a click on the message.
  std::vector<Move> of_flights(const std::vector<Flight>& flights) const;
  std::vector<Move> of_process(ProcessId process) const;

  /// Later moves are taken back. Up to now the new run is the old one, or else the move is refused.
  Moved make(const Move& move) const;

 private:
  const explore::MenuItem* item_for(const FaultSpec& fault) const;
  bool is_allowed(const FaultSpec& fault) const { return allowed_ == nullptr || item_for(fault) != nullptr; }
  /// As long as it may last.
  std::optional<Distribution> longest(const FaultSpec& fault) const;
  FaultSpec fault_of(FaultKind kind, const exports::Trip& trip) const;
  FaultSpec fault_of(FaultKind kind, ProcessId process) const;
  /// The scenario's fault of that kind and target which is in force at that time, if a move may change its end.
  std::optional<std::size_t> in_force(const FaultSpec& like, TrueTime at) const;
  bool can_hold(const Flight& flight) const;

  std::size_t take_back_later_moves(Scenario& next) const;
  void end_at(Scenario& next, std::size_t fault, std::optional<TrueTime> end) const;
  void hold(Scenario& next, const exports::Trip& trip, std::optional<TrueTime> until) const;
  void deliver(const Move& move, Scenario& next, Moved& moved) const;
  void strike(Scenario& next, const Move& move) const;
  bool keeps_past(const Scenario& next, const Move& move) const;

  const picture::Recording& recording_;
  TrueTime now_;
  const explore::Menu* allowed_;
  std::vector<Flight> flights_;
};

}  // namespace lockstep::schedule
