// lockstep(1), with the content of every command's --help.
#pragma once

#include <string>

#include "cli/common/command_context.hpp"

namespace lockstep {

/// In roff, with the macros of man(7).
std::string manual_page(const CLI::App& app);

}  // namespace lockstep
