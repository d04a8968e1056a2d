// Completion scripts for a command line with subcommands. They complete commands, options, files, the choices of a type
// name such as "free|fixed", and the catalogue's names for an argument whose description mentions the catalogue.
#pragma once

#include <string>

#include "cli/common/command_context.hpp"

namespace lockstep {

std::string bash_completion(const CLI::App& app);
std::string zsh_completion(const CLI::App& app);

}  // namespace lockstep
