// When a key's TTL ends. A trace gives the deadline as a reading of the server's wall clock, but some services count
// down on their monotonic clock, which a clock jump does not move. One that clients compare ends by a correct clock.
#pragma once

#include <algorithm>

#include "lab/analysis/index/story.hpp"

namespace lockstep {

/// As a key_set or key_retimed gave it.
struct KeyDeadline {
  ProcessId server{};
  Resource lock{};
  Duration on_wall_clock{0};
  TrueTime set_at{};

  /// `ttl_clock`: see ttl_clock_of(). After a jump back, such a server may still wait for its wall clock, as etcd does;
  /// if it does not, it records the expiry.
  TrueTime in_true_time(const Trace& trace, const exports::Story& story, ClockKind ttl_clock) const {
    if (trace.expires_by_clients(lock)) return std::max(set_at, TrueTime(on_wall_clock - story.wall_start));
    const ClockHistory& clocks = story.clocks;
    const TrueTime by_wall = clocks.first_at(server, ClockKind::wall, on_wall_clock, set_at);
    if (ttl_clock == ClockKind::wall) return by_wall;
    const Duration ttl = on_wall_clock - clocks.read(server, ClockKind::wall, set_at);
    return std::max(by_wall, clocks.first_at(server, ttl_clock, clocks.read(server, ttl_clock, set_at) + ttl, set_at));
  }
};

}  // namespace lockstep
