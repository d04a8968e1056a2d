// `lockstep confirm`: does a scenario's result hold with the real library on real servers?
#pragma once

#include "cli/common/command_context.hpp"

namespace lockstep {

inline constexpr const char* confirm_summary = "Run a scenario with the real library on real servers, and compare";

Action add_confirm(CLI::App& app, const CommandContext& context);
Action add_unbuilt_confirm(CLI::App& app, const CommandContext& context);

}  // namespace lockstep
