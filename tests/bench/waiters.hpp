// How the cost of an event grows with the number of clients that wait for one lock.
//
// Clients arrive 100 us apart, acquire the lock on one server, hold it for 5 ms and release it. The time is that of
// the whole run, with its trace and checks.
#pragma once

#include <cstdint>
#include <string>

namespace lockstep::bench {

struct WaitersOptions {
  std::string lock;              ///< a part of the name; empty: every lock
  std::uint64_t waiters = 3000;  ///< compared with a tenth of them
  /// A lock that wakes every waiter at each release has quadratically many events, so a run stops after these.
  std::uint64_t events = 500'000;
  std::uint64_t seed = 1;
  bool json = false;
};

/// Prints each lock's row as soon as it is measured. False, after a message, if a lock could not be measured.
bool print_waiters(const WaitersOptions& options);

}  // namespace lockstep::bench
