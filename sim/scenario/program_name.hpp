// How the commands that reports suggest begin.
#pragma once

#include <string>

namespace lockstep {

/// Whether the running program has an installed catalogue beside it.
bool is_installed();
/// The one that has its catalogue; empty if it is not installed.
const std::string& installed_data_folder();
/// `lockstep` in an installation, otherwise the source tree's script `./lockstep`.
std::string program_name();

}  // namespace lockstep
