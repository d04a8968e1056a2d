// The moments of a run at which another client's request may change its outcome.
#pragma once

#include <set>
#include <string_view>
#include <tuple>
#include <vector>

#include "lab/scenario/run.hpp"

namespace lockstep::explore {

struct Arrival {
  Duration at{0};
  bool is_at_store = false;  ///< or at a lock server

  friend bool operator==(const Arrival&, const Arrival&) = default;
  friend bool operator<(const Arrival& a, const Arrival& b) {
    return std::tie(a.at, a.is_at_store) < std::tie(b.at, b.is_at_store);
  }
};

// Requests of one client that are less than `gap` apart are a burst, such as one attempt or one renewal.

/// The arrivals of the client's first two bursts, counted from its `start`.
std::set<Arrival> first_requests(const Run& run, std::string_view client, Duration start, Duration gap);
/// From `start` until each of its first requests reaches a lock server; at most `count`, and at least a zero.
std::vector<Duration> leads_of(const Run& run, std::string_view client, Duration start, std::size_t count);
/// The first few dozen arrivals of requests, changes of keys and ends of leases. While no lock changes hands, only the
/// first three bursts of a client count.
std::set<Arrival> racing_events(const Run& run, TrueTime until, Duration gap);

/// A client is in its critical section or still releasing, although its lease has expired or a server has lost its key.
struct Exposure {
  ProcessId holder;
  std::vector<TrueTime> losses;  ///< just after each, for a rival to come
  TrueTime renewed{};            ///< just after the grant or last renewal before them
  /// The first key's deadline or loss. If there is none, rivals may time the lease themselves, from its last renewal.
  TrueTime key_lost = TrueTime::max();
  TrueTime last_request{};  ///< of the holder, that reached a lock server before the first loss
  TrueTime end{};           ///< of its release
};
/// Of the first few critical sections that last beyond `from`.
std::vector<Exposure> exposures_in(const Run& run, TrueTime from);

}  // namespace lockstep::explore
