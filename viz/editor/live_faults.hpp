// Faults that a presenter injects at the moment on the stage. They are ordinary faults of the scenario, and up to that
// moment the new run is the old one.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "lab/report/picture/recording.hpp"
#include "viz/editor/edit.hpp"

namespace lockstep::viz {

struct LiveFault {
  /// "pause", "crash", "clock", "clock-back", "isolate", "cut"; or "end" and "heal", which end a fault of a process and
  /// of a link.
  std::string kind;
  Duration at{0};
  std::vector<std::string> processes, others;  ///< `others`: the far side of a link
};

/// What it would do, for a tooltip or a menu: "Pause alice for 15 s".
std::string describe_live_fault(const LiveFault& fault, const Scenario& scenario);

/// A pause outlasts the lock's TTL, and a clock jumps by it. A crash or a partition lasts until it is ended.
Edit with_live_fault(Json scenario, const picture::Recording& run, const LiveFault& fault);

}  // namespace lockstep::viz
