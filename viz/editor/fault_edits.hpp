// Faults as bars on the timeline: where they are, and how they are placed, moved and stretched.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "algorithms/command/child/lock_command.hpp"
#include "lab/report/picture/recording.hpp"
#include "viz/editor/edit.hpp"

namespace lockstep::viz {

struct FaultBar {
  std::size_t index = 0;  ///< into /faults
  std::string process;    ///< empty: a network fault
  Duration begin{0};
  std::optional<Duration> length;  ///< nothing: an instant, or until the run ends
  bool is_instant = false;
};

/// One bar for each process of each fault with a fixed time. A triggered pause or crash is where it was in `run`.
std::vector<FaultBar> fault_bars(const Json& scenario, const picture::Recording& run);

struct FaultTool {
  std::string_view name, label, help;
};
inline constexpr std::array<FaultTool, 6> fault_tools = {{
    {.name = "pause",
     .label = "Pause",
     .help = "The process stops, as in a garbage collection; its clocks keep running"},
    {.name = "crash", .label = "Crash", .help = "The process crashes, and restarts at the end of the bar"},
    {.name = "clock", .label = "Clock", .help = "Its wall clock jumps forward by one TTL"},
    {.name = "isolate", .label = "Isolate", .help = "A partition between this process and all others"},
    {.name = "power_loss", .label = "Power loss", .help = "A crash that also loses what was not yet fsynced"},
    {.name = "pause_vm", .label = "Pause VM", .help = "A pause in which both of its clocks halt, and stay behind"},
}};

/// How long a new fault lasts.
Duration new_fault_length(const Json& scenario);
Edit with_fault_placed(Json scenario, std::string_view tool, const std::string& process, Duration at,
                       const LockCommand& command = {});
/// An empty `other_side` stands for everybody else.
Edit with_partition(Json scenario, const std::vector<std::string>& one_side, const std::vector<std::string>& other_side,
                    Duration at);

/// A trigger is replaced by that time. `process`, if not empty, becomes the target of a fault that has only one.
Edit with_fault_moved(Json scenario, std::size_t index, Duration at, const std::string& process,
                      const LockCommand& command = {});
Edit with_fault_length(Json scenario, std::size_t index, Duration length);

/// The nearest multiple of the largest power of ten that is at most `resolution`.
Duration snapped(double ns, double resolution);

}  // namespace lockstep::viz
