// Server state that the facts of a run do not imply. Pictures need it; checks and the digest ignore it.
#pragma once

#include <vector>

#include "sim/trace/fact.hpp"

namespace lockstep {

/// A key or znode under a lock, of a holder or a waiter.
struct QueueEntry {
  ProcessId client{};
  std::uint64_t session = 0;
  std::int64_t created = 0;  ///< its revision or zxid
  std::uint64_t name = 0;    ///< by which watches know it

  friend bool operator==(const QueueEntry&, const QueueEntry&) = default;
};

inline constexpr std::size_t queue_entries_max = 30;

struct Detail {
  enum class Kind : std::uint8_t {
    ttl,             ///< of the lock's record; value: ns from now on the monotonic clock
    queue,           ///< of the lock; value: its length, extra: 1 if the server leads
    election_timer,  ///< value: its deadline on the monotonic clock, extra: its length
    votes,           ///< value: how many a candidate has received, with its own
    kept_row,        ///< the record just deleted blocks others still; value: its deadline on the wall clock
    freed_row,       ///< the same, but only if that clock is set back
  };

  Kind kind{};
  ProcessId server{};
  Resource lock{};
  std::int64_t value = 0, extra = 0;
  std::vector<QueueEntry> queue{};  ///< the first `queue_entries_max`
  TrueTime at{};
  std::size_t fact = 0;  ///< it holds from this fact on
};

}  // namespace lockstep
