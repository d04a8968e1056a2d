// What Lockstep and shim/postgres_shim.cpp tell each other. A backend sends a Report whenever it would wait, and then
// stands still until it gets a Turn. So at most one backend of a server runs at any time.
#pragma once

#include <array>
#include <cstdint>

namespace lockstep::application::postgres {

/// A backend takes `first_pid` plus its slot for its process id. No real one is as large.
inline constexpr std::int32_t first_pid = 5'000'000;
inline constexpr std::size_t slots_per_process = 1000, slot_count = 18 * slots_per_process;

/// The file `control`, mapped into all processes of the server.
struct Control {
  struct Slot {
    std::int32_t real_pid, is_signalled;
  };

  std::int64_t wall_ns;
  std::uint64_t next_seed;  ///< with `next_slot`: for the backend of the next connection
  std::size_t next_slot;
  std::array<Slot, slot_count> slots;
};

struct Turn {
  enum class Task : std::uint8_t { run, flush_buffers, drop_buffers };

  Task task = Task::run;
  std::uint32_t database = 0;        ///< of the buffers
  std::int64_t commit_delay_ns = 0;  ///< a transaction that has written waits so long before it commits
};

enum class Wait : std::uint8_t {
  request,
  lock,
  sleep,
  commit,
  turn,     ///< for room in its socket, or for a process of the server that runs in real time
  outside,  ///< it would connect to another server, as dblink does
  ended
};

struct Report {
  Wait wait = Wait::turn;
  bool has_used_pages = false;        ///< in this turn
  bool has_written = false;           ///< it had a transaction id in this turn, which any write or row lock needs
  std::int64_t until_ns = INT64_MAX;  ///< its next timer, by the wall clock
};

}  // namespace lockstep::application::postgres
