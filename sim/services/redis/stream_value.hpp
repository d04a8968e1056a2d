// A stream: entries under growing ids, and its consumer groups.
// Source: redis/redis 7.0, src/t_stream.c.
#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace lockstep::redis {

struct StreamId {
  std::uint64_t ms = 0;
  std::uint64_t sequence = 0;
  friend auto operator<=>(const StreamId&, const StreamId&) = default;
};

/// An entry that was delivered and not yet acknowledged. The stream itself may no longer have it.
struct PendingEntry {
  std::string consumer;            ///< always one of the group's
  std::int64_t delivery_time = 0;  ///< Unix milliseconds
  std::uint64_t delivery_count = 1;
};

struct ConsumerGroup {
  static constexpr std::int64_t unknown = -1;
  StreamId last_delivered;
  std::int64_t entries_read = unknown;
  std::map<StreamId, PendingEntry> pending;       ///< the pending entries list (PEL)
  std::map<std::string, std::int64_t> consumers;  ///< when each was last seen, in Unix milliseconds
};

struct StreamValue {
  struct Entry {
    StreamId id;
    std::vector<std::string> fields;  // field, value, field, value, ...
  };
  std::vector<Entry> entries;
  StreamId last;
  StreamId max_deleted;  ///< by XDEL, not by trimming
  std::int64_t entries_added = 0;
  std::map<std::string, ConsumerGroup> groups;
};

}  // namespace lockstep::redis
