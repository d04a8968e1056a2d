// Paths inside users' files, which may have been written on another system.
#pragma once

#include <algorithm>
#include <filesystem>
#include <string>

namespace lockstep {

/// `reference` with slashes for the backslashes of Windows, unless `directory` has a file of that very name.
inline std::string portable_path(const std::filesystem::path& directory, std::string reference) {
  if (std::error_code error; reference.find('\\') != std::string::npos && !exists(directory / reference, error))
    std::replace(reference.begin(), reference.end(), '\\', '/');
  return reference;
}

}  // namespace lockstep
