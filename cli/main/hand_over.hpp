// In a clone, a program may lack what a command needs. Then ./lockstep builds that, and runs the command.
#pragma once

#include <cstdio>

#include "cli/common/exit_status.hpp"
#include "lab/platform/system.hpp"

namespace lockstep {

/// Returns only if it fails, with the exit status.
inline int hand_over(const char* script, std::vector<std::string> arguments) {
  arguments.insert(arguments.begin(), script);
  std::fprintf(stderr, "lockstep: this command is not built, and %s cannot build it: %s\n", script,
               platform::replace_process(arguments).c_str());
  return bad_input;
}

}  // namespace lockstep
