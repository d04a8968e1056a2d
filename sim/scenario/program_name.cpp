#include "sim/scenario/program_name.hpp"

#include <filesystem>

#include "sim/platform/system.hpp"

namespace lockstep {

const std::string& installed_data_folder() {
  static const std::string folder = [] {
    std::error_code error;
    const std::filesystem::path program = platform::program_path();
    const std::filesystem::path catalogue = program.parent_path() / LOCKSTEP_INSTALLED_CATALOGUE;
    return !program.empty() && std::filesystem::is_directory(catalogue, error) ? catalogue.parent_path().string() : "";
  }();
  return folder;
}

bool is_installed() { return !installed_data_folder().empty(); }

std::string program_name() { return is_installed() ? "lockstep" : "./lockstep"; }

}  // namespace lockstep
