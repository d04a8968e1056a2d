// Which program this is, so that runs of different ones are never added up.
#pragma once

#include <string>

namespace lockstep {

/// "0.4.0+3f2a9c41d07b": the version, and a hash over the sources that decide what a run does and what is counted of
/// it. The same for every compiler and machine.
std::string program_version();

/// For a program with locks or checks of its own, which that hash does not cover: adds a hash over this file.
/// Needs: program_version() has not been called.
void add_file_to_program_version(std::string path);

}  // namespace lockstep
