// `lockstep application`: what pytest and `node --test` start for an application test.
#pragma once

#include "cli/common/command_context.hpp"

namespace lockstep {

Action add_application(CLI::App& app, const CommandContext& context);

/// `lockstep confirm` of a saved failure: has `runner`, such as pytest, replay it. Returns the exit status.
int confirm_saved_failure(const std::string& path, const std::string& runner, const Console& console);

}  // namespace lockstep
