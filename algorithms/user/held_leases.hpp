// Finds the user's own object for a Lease. A handle is a Lua reference, or the number of a call to a child process.
#pragma once

#include <algorithm>
#include <deque>
#include <optional>

#include "sim/model/lease.hpp"

namespace lockstep {

class HeldLeases {
 public:
  struct Entry {
    Lease lease;
    std::int64_t handle = 0;
  };

  /// A program never releases a lease that it has abandoned at its expiry. So the oldest of too many is forgotten, and
  /// returned.
  std::optional<std::int64_t> add(const Lease& lease, std::int64_t handle) {
    entries_.push_back({lease, handle});
    if (entries_.size() <= entries_max) return std::nullopt;
    const std::int64_t oldest = entries_.front().handle;
    entries_.pop_front();
    return oldest;
  }

  /// The newest that satisfies `is_it`, or nullptr.
  template <class Predicate>
  const Entry* find_if(Predicate is_it) const {
    const auto found = std::find_if(entries_.rbegin(), entries_.rend(), is_it);
    return found == entries_.rend() ? nullptr : &*found;
  }
  std::optional<std::int64_t> handle_of(const Lease& lease) const {
    const Entry* found = find_if(
        [&](const Entry& one) { return one.lease.resource == lease.resource && one.lease.owner == lease.owner; });
    return found == nullptr ? std::nullopt : std::optional(found->handle);
  }
  void remove(std::int64_t handle) {
    std::erase_if(entries_, [handle](const Entry& one) { return one.handle == handle; });
  }

 private:
  static constexpr std::size_t entries_max = 1024;
  std::deque<Entry> entries_;
};

}  // namespace lockstep
