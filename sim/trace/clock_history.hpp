// Every process's clocks over a whole run, read back from the trace.
//
// This is how a checker answers "when, in true time, did alice's lease end on alice's own clock?" without
// asking the model.
#pragma once

#include <span>
#include <vector>

#include "sim/kernel/clock_segment.hpp"
#include "sim/trace/trace.hpp"

namespace lockstep {

class ClockHistory {
 public:
  explicit ClockHistory(const Trace& trace);

  /// What `process` read on its `clock` at true time `at`.
  Duration read(ProcessId process, ClockKind clock, TrueTime at) const;
  /// What the process of this fact read then, before a jump that came later in the same instant.
  /// Needs: the trace of this history, and one of its own facts, not a copy.
  Duration read(const Trace& trace, const Fact& fact, ClockKind clock) const;

  /// The first true time, not before `from`, at which the clock reads at least `reading`;
  /// TrueTime::max() when that does not happen on the recorded segments (the last one goes on for ever).
  TrueTime first_at(ProcessId process, ClockKind clock, Duration reading, TrueTime from) const;

  /// The segments of one clock, in order of true time.
  std::span<const ClockSegment> segments(ProcessId process, ClockKind clock) const;

 private:
  std::vector<ClockSegment> segments_;  // by clock, then in order
  std::vector<std::uint32_t> firsts_;   // into those; two clocks per process: monotonic, wall
};

}  // namespace lockstep
