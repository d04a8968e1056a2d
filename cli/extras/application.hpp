// `lockstep application`: what pytest and `node --test` start for an application test.
#pragma once

#include "cli/common/command_context.hpp"

namespace lockstep {

inline constexpr const char* application_summary = "Search an application test for pytest, Vitest, Jest or node --test";

Action add_application(CLI::App& app, const CommandContext& context);
Action add_unbuilt_application(CLI::App& app, const CommandContext& context);

/// `lockstep confirm` of a saved failure: has `runner`, such as pytest, replay it. Returns the exit status.
int confirm_saved_failure(const std::string& path, const std::string& runner, const Console& console);

}  // namespace lockstep
