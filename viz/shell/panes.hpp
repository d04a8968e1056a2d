// The three views of one run, which share its cursor.
#pragma once

#include <array>
#include <cstdint>

namespace lockstep::viz {

enum class Pane : std::uint8_t { stage, timeline, code };

struct PaneName {
  Pane pane;
  const char *name, *title, *hint;
};
inline constexpr std::array<PaneName, 3> pane_names = {
    {{Pane::stage, "stage", "Stage", "The clients and servers at the cursor"},
     {Pane::timeline, "timeline", "Timeline", "Leases and messages over time"},
     {Pane::code, "code", "Code", "Each client's code at the cursor"}}};

}  // namespace lockstep::viz
