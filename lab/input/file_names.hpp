// Names of users' files, as Windows and its editors write them.
#pragma once

#include <string_view>

#include "sim/kernel/ascii.hpp"

namespace lockstep {

/// In any case: "A.SVG" has the extension ".svg".
inline bool has_extension(std::string_view path, std::string_view extension) {
  return path.size() > extension.size() && equal_ignoring_case(path.substr(path.size() - extension.size()), extension);
}

/// Notepad appends ".txt" to a name, and Explorer then hides that.
inline bool is_json_file_name(std::string_view path) {
  return has_extension(path, ".json") || has_extension(path, ".json.txt");
}

}  // namespace lockstep
