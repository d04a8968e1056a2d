// The stream names in a scenario's "choices".
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "lab/scenario/format/scenario.hpp"

namespace lockstep {

/// "fault/0/for" names a fault by its position, as release 2f03d8b did. Gives "fault/stop alice/for" for it, and any
/// other name unchanged.
std::string canonical_stream(const std::string& stream, const Scenario& scenario);

/// Whether the name alone shows that no run of the scenario has this stream.
bool is_unknown_stream(std::string_view stream, const Scenario& scenario);

/// A warning that lists the unknown streams, or nothing.
std::vector<std::string> unknown_stream_warnings(const Scenario& scenario);

}  // namespace lockstep
