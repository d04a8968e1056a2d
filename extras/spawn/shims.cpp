#include "extras/spawn/shims.hpp"

namespace lockstep {

std::optional<std::filesystem::path> find_shim(const std::filesystem::path& program_folder, const char* name) {
  std::error_code error;
  for (const char* folder : {".", LOCKSTEP_INSTALLED_SHIM})
    if (auto path = program_folder / folder / name; std::filesystem::exists(path, error)) return path;
  return std::nullopt;
}

}  // namespace lockstep
