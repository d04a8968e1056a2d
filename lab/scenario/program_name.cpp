#include "lab/scenario/program_name.hpp"

#include <cstdlib>
#include <filesystem>

#include "lab/platform/system.hpp"

namespace lockstep {
namespace {

std::string given_program_name;

}  // namespace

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

std::string program_name() {
  return !given_program_name.empty() ? given_program_name : is_installed() ? "lockstep" : "./lockstep";
}

void set_program(const std::string& path, const std::string& script) {
  if (is_installed() || path.empty()) return;
  // In any other folder, ./lockstep is missing, or is a stranger's program.
  namespace fs = std::filesystem;
  std::error_code error;
  const char* const called_as = std::getenv("LOCKSTEP_CALLED_AS");  // the script sets it
  if (fs::equivalent("lockstep", path, error) || fs::equivalent("lockstep", script, error)) {
    given_program_name = "./lockstep";
  } else if (called_as != nullptr && fs::equivalent(called_as, script, error)) {
    given_program_name = platform::shell_word(called_as);
  } else {
    const fs::path way = fs::path(path).lexically_relative(fs::current_path(error));
    given_program_name = platform::shell_word(!way.empty() && *way.begin() != ".." ? ("." / way).string() : path);
  }
}

}  // namespace lockstep
