// Tells why each event comes when it does: the event in which it was posted, and the timer if it is one.
#pragma once

#include <optional>

#include "sim/kernel/simulator.hpp"
#include "sim/kernel/ties.hpp"

namespace lockstep {

/// Time, kind and handle tell it from all others that are pending.
struct WatchedEvent {
  struct Timer {
    WaitRef wait;
    Duration length{0};  ///< from now, on its strand's clock
  };

  TrueTime at{};
  EventKind kind = 0;
  std::uint32_t handle = 0;
  Subject subject{};
  std::optional<Timer> timer{};  ///< only when it is posted
};

class EventWatcher {
 public:
  virtual ~EventWatcher() = default;
  /// By the event that has begun last. A timer is posted again when its clock changes.
  virtual void posted(const WatchedEvent& event) = 0;
  /// It may have been posted before the watcher came.
  virtual void begins(const WatchedEvent& event, const Simulator& simulator) = 0;
};

}  // namespace lockstep
