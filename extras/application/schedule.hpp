// All that differs between the runs of one application test: the seed, the start times, the delays and the faults.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/kernel/time.hpp"

namespace lockstep::application {

/// Of a message to or from Redis or a recorder.
inline constexpr Duration latency = 250us;
/// The requests of one process may be late by so much in total, without a fault.
inline constexpr Duration jitter = 50ms;
/// How far Lockstep looks for a recovery.
inline constexpr Duration horizon = 6h;
inline constexpr Duration never = Duration::max();

/// A place in a process, such as "after its 2nd GET". It names no line, so it survives an edit of the source.
struct Point {
  /// The request is not sent yet; it is sent; its reply has come but is not read; a timer is due.
  enum class Side : std::uint8_t { before, during, after, waking };

  std::size_t process = 0;
  Side side{};
  std::string step;  ///< a command, a recorder or "sleep"
  std::size_t nth = 1;

  friend bool operator==(const Point&, const Point&) = default;
};
inline constexpr std::array<std::string_view, 4> side_names = {"before", "during", "after", "waking"};

struct Fault {
  /// A delay is within `jitter`, and does not count as a fault.
  enum class Kind : std::uint8_t { delay, crash, failed_effect, slow_effect, disconnect, pause, data_loss };

  Kind kind{};
  Point point;
  Duration length{0};  ///< of a crash: until the restart, if there is one

  friend bool operator==(const Fault&, const Fault&) = default;
};
inline constexpr std::array<std::string_view, 7> kind_names = {"delay",      "crash", "failed_effect", "slow_effect",
                                                               "disconnect", "pause", "data_loss"};
inline std::string_view name_of(Fault::Kind kind) { return kind_names.at(static_cast<std::size_t>(kind)); }

struct Schedule {
  std::uint64_t seed = 1;
  std::vector<Duration> starts;  ///< by process
  std::vector<Fault> faults;

  std::size_t fault_count() const {
    std::size_t count = 0;
    for (const Fault& fault : faults) count += fault.kind == Fault::Kind::delay ? 0 : 1;
    return count;
  }
  friend bool operator==(const Schedule&, const Schedule&) = default;
};

}  // namespace lockstep::application
