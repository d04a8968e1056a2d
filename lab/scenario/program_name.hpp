// How the commands that reports suggest begin.
#pragma once

#include <string>

namespace lockstep {

/// Whether the running program has an installed catalogue beside it.
bool is_installed();
/// The one that has its catalogue; empty if it is not installed.
const std::string& installed_data_folder();
/// What starts this program in the user's shell and folder.
std::string program_name();
/// For a program with a command line, before it starts threads. `script`: that of the clone which has built it, or "".
void set_program(const std::string& path, const std::string& script);

}  // namespace lockstep
