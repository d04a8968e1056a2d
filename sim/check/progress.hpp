// Progress: does somebody get the lock, and does everybody get a turn?
#pragma once

#include <vector>

#include "sim/check/history.hpp"
#include "sim/check/verdict.hpp"

namespace lockstep {

/// A stretch in which nobody held a lock, and those who asked for it were turned away.
struct StuckLock {
  Resource lock;
  TrueTime begin;          ///< the first time that somebody asked in vain
  TrueTime refused_until;  ///< the last time
  TrueTime end;            ///< the next grant; without one the same as `refused_until`
  bool was_granted = false;
  std::vector<ProcessId> clients;  ///< who asked in vain
  std::size_t fact = 0;            ///< that ended it
};

/// The stretches in which people asked in vain for longer than `bound`, by lock, then in order.
///
/// One refusal proves nothing: the lock may have been free again a moment later, with nobody there to take it. So a
/// client that comes back after an hour and is granted the lock at once has found no stuck lock. A lock counts as held
/// until its release has been answered, unless that takes longer than the bound.
std::vector<StuckLock> stuck_locks(const History& history, Duration bound);

/// Appends one violation per such stretch, from the first refusal to the next grant.
void check_stuck_lock(const Trace& trace, const History& history, Duration bound, std::vector<Violation>& violations);

/// Appends one violation per wait longer than `bound` during which another client was granted the lock, and one per such
/// wait that was in vain while another client had it for longer than `bound`.
///
/// A wait lasts from the start of an acquisition until it is granted or refused, the client crashes, or the
/// run ends. An attempt that follows a refusal is a wait of its own.
void check_starvation(const Trace& trace, const History& history, Duration bound, std::vector<Violation>& violations);

}  // namespace lockstep
