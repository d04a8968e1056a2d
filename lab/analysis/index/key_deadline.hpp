// When a key's TTL ends. A trace gives the deadline as a reading of the server's wall clock, but some services count
// down on their monotonic clock, which a clock jump does not move. One that clients compare ends by a correct clock.
#pragma once

#include <algorithm>

#include "lab/analysis/index/story.hpp"

namespace lockstep {

/// `timing`: a key_set or key_retimed of the trace that has a deadline. `ttl_clock`: see ttl_clock_of(). After a jump
/// back, such a server may still wait for its wall clock, as etcd does; if it does not, it records the expiry.
inline TrueTime key_deadline(const Trace& trace, const exports::Story& story, const Fact& timing, ClockKind ttl_clock) {
  // Redis compares whole milliseconds, and in the very millisecond of its deadline a key still exists.
  const Duration on_wall_clock = Duration(timing.value) + 1ms;
  if (trace.expires_by_clients(timing.resource)) return std::max(timing.at, TrueTime(on_wall_clock - story.wall_start));
  const ClockHistory& clocks = story.clocks;
  const TrueTime by_wall = clocks.first_at(timing.process, ClockKind::wall, on_wall_clock, timing.at);
  if (ttl_clock == ClockKind::wall) return by_wall;
  const Duration ttl = on_wall_clock - clocks.read(trace, timing, ClockKind::wall);
  return std::max(by_wall,
                  clocks.first_at(timing.process, ttl_clock, clocks.read(trace, timing, ttl_clock) + ttl, timing.at));
}

}  // namespace lockstep
