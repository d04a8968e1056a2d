// `lockstep confirm`: does a scenario's result hold with the real library on real servers?
#pragma once

#include "cli/common/command_context.hpp"

namespace lockstep {

Action add_confirm(CLI::App& app, const CommandContext& context);

}  // namespace lockstep
