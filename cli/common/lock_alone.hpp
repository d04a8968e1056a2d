// A lock that is given without a scenario.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "lab/report/console.hpp"
#include "lab/scenario/format/scenario.hpp"
#include "lab/scenario/variation.hpp"

namespace lockstep {

/// The default scenario for this Lua file, or for the lock of --lock-command if `path` is empty. Nothing: the problems
/// have been printed.
std::optional<Scenario> read_scenario_for_lock(const std::string& path, const LockCommand& command,
                                               const Console& console, const std::vector<Change>& changes);

}  // namespace lockstep
