// A page may be published, so it does not tell where its author keeps files.
#pragma once

#include <string>
#include <vector>

namespace lockstep {

/// The HTML page with "lockstep" for this program's path, and with each of these files' name for its path.
std::string without_local_paths(std::string page, std::vector<std::string> files);

}  // namespace lockstep
