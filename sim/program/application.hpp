// `lockstep application`: what pytest and `node --test` start for an application test.
#pragma once

#include "sim/program/common/command_context.hpp"

namespace lockstep {

Action add_application(CLI::App& app, const CommandContext& context);

}  // namespace lockstep
