#include "cli/common/shipped_paths.hpp"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <filesystem>
#include <set>

#include "lab/scenario/program_name.hpp"

namespace lockstep {
namespace {

/// Options are listed, so that a new one for an output can never write into the installation. No output is positional.
bool names_input(const CLI::Option& option) {
  static const std::set<std::string, std::less<>> inputs = {"--against", "--course", "--gui-script", "--partition",
                                                            "--pause",   "--real",   "--replay",     "--skew",
                                                            "--takes",   "--view"};
  const std::string name = option.get_name();
  return option.get_positional() ? name != "WHAT" && name != "COMMAND" : inputs.contains(name);
}

}  // namespace

std::string own_or_shipped(const std::string& path) {
  namespace fs = std::filesystem;
  const fs::path given(path);
  std::error_code error;
  // With ./ or ../ the user says where it is.
  if (!is_installed() || path.empty() || path.starts_with('.') || given.has_root_path() ||
      std::find(given.begin(), given.end(), "..") != given.end() || fs::exists(fs::symlink_status(given, error)))
    return path;
  const fs::path shipped = (installed_data_folder() / given).lexically_normal();
  return fs::exists(shipped, error) ? shipped.generic_string() : path;
}

void accept_shipped_paths(CLI::App& command) {
  for (CLI::Option* option : command.get_options())
    if (names_input(*option)) option->transform([](const std::string& path) { return own_or_shipped(path); });
}

}  // namespace lockstep
