// The libraries that Lockstep preloads into other programs.
#pragma once

#include <filesystem>
#include <optional>

namespace lockstep {

/// Beside the program, or where it is installed.
std::optional<std::filesystem::path> find_shim(const std::filesystem::path& program_folder, const char* name);

}  // namespace lockstep
