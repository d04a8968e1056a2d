// `lockstep choose` in the whole program, which also searches the advised lock for races.
#pragma once

#include <string>

#include "sim/program/commands.hpp"

namespace lockstep {

using RaceSearch = std::string (*)(const Scenario&);

/// `search` may be nullptr.
Action add_choose_with(CLI::App& app, const CommandContext& context, RaceSearch search);

}  // namespace lockstep
