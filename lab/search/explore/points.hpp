// Where in a run a fault may begin, and when it may end.
#pragma once

#include <optional>
#include <vector>

#include "lab/scenario/run.hpp"

namespace lockstep::explore {

/// A program point, named by the event that a scenario's trigger waits for.
/// The points are the start; a client's acquire, grant, release, request, reply or timeout; the moment before one of
/// its timers fires; that between its last check and a write; and a server's election, restart or change of a key.
struct Point {
  TrueTime at{};
  std::optional<Trigger> trigger;    ///< nothing: the start of the run
  Duration after{0};                 ///< not zero: just before the client's next timer fires
  ProcessId peer{};                  ///< of a message
  Phase phase = Phase::outside;      ///< of a client
  bool is_major = false;             ///< the start, a step of a client's program, or a change of leader
  int rank = 0;                      ///< the lower, the sooner it is tried
  std::vector<ProcessId> waiters{};  ///< not empty: only these clients, which wait for a lock, are struck here

  ProcessId process() const { return trigger ? trigger->process : ProcessId(); }
  bool is(FactKind kind) const { return trigger && trigger->fact == kind && after == Duration(0); }
};

/// The points from `from` on, in order of time. Unless `keeps_repeats`, an event that repeats while no lock changes
/// hands, such as a retry or a renewal, counts only the first and the last time.
std::vector<Point> points_of(const Run& run, TrueTime from, bool keeps_repeats);
/// With free timing there are more: a holder's second renewal and those soonest and latest after a rival's request; and
/// for waiting clients, the steps of the others' programs and the moments when those have begun to wait.
std::vector<Point> points_of(const Run& run, TrueTime from, bool keeps_repeats, bool is_timing_free);

/// The times after `from` at which it may matter whether a fault is still in force, sorted: just before, at and after
/// the expiry of each lease and key and the first timeouts, and after each reaction of the other processes.
/// `run` is one in which the fault lasts as long as it may.
/// A fault first runs with its greatest length, and that run gives the other lengths. It ends 1 us before, at and 1 ms
/// after each expiry and the first timeout, and 1 ms after the first reactions of other processes.
std::vector<TrueTime> critical_times(const Run& run, TrueTime from);

}  // namespace lockstep::explore
