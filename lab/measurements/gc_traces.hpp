// Reads the GC traces of Go (`GODEBUG=gctrace=1`) and Node.js (`--trace-gc`). Both runtimes write them among the
// program's own output, so other lines, and whatever a log collector puts in front of a record, are ignored.
#pragma once

#include <string_view>

#include "lab/measurements/formats.hpp"

namespace lockstep::measuring {

bool is_go_trace(std::string_view text);
Sample read_go_trace(std::string_view text, Problems& problems);

bool is_node_trace(std::string_view text);
Sample read_node_trace(std::string_view text, Problems& problems);

}  // namespace lockstep::measuring
