// The manual names shipped files as they lie in a clone. An installation finds them by these paths from any folder.
#pragma once

#include <string>

namespace CLI {
class App;
}

namespace lockstep {

/// The shipped file or folder, if the user has nothing at this path; otherwise the path itself. Only for what is read.
std::string own_or_shipped(const std::string& path);

/// Applies that to each argument and option of the command that names an input.
void accept_shipped_paths(CLI::App& command);

}  // namespace lockstep
