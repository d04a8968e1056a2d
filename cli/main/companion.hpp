// For a program that `lockstep` starts, and that lies beside it.
#pragma once

#include <filesystem>

#include "lab/platform/system.hpp"
#include "lab/scenario/program_name.hpp"

namespace lockstep {

inline void suggest_commands_of_lockstep() {
  set_program(std::filesystem::path(platform::program_path()).replace_filename("lockstep").string(), LOCKSTEP_SCRIPT);
}

}  // namespace lockstep
