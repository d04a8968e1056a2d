// The program `lockstep`.
#include <algorithm>
#include <filesystem>

#include "cli/common/commands.hpp"
#include "cli/common/run_program.hpp"
#include "cli/extras/real_options.hpp"
#include "cli/main/hand_over.hpp"
#include "lab/scenario/program_name.hpp"

namespace lockstep {
namespace {

#ifdef LOCKSTEP_HAS_REAL
/// Returns only if that fails, with the exit status.
int become_real_program(const CommandContext& context) {
  std::vector<std::string> words = context.arguments;
  const std::filesystem::path program = std::filesystem::path(context.program_folder) / "lockstep-real";
  if (std::error_code error; !is_installed() && !std::filesystem::exists(program, error))
    return hand_over(LOCKSTEP_SCRIPT, words);
  words.insert(words.begin(), program.string());
  return refuse(context.console, words.at(1), "cannot start " + program.string() + ": " + platform::replace_process(words));
}

template <auto declare>
Action add_real_command(CLI::App& app, const CommandContext& context) {
  return [arguments = declare(app), context] { return become_real_program(context); };
}
#endif

}  // namespace
}  // namespace lockstep

int main(int argc, char** argv) {
  using namespace lockstep;
  std::vector<AddCommand> commands = all_commands();
#ifdef LOCKSTEP_HAS_REAL
  commands.insert(std::find(commands.begin(), commands.end(), add_shrink) + 1, add_real_command<declare_confirm>);
  commands.push_back(add_real_command<declare_application>);
#elif !defined(__linux__)
  if (const std::string command = argc > 1 ? argv[1] : ""; command == "confirm" || command == "application")
    return refuse(standard_console(), command, "this command needs Linux. On Windows, use WSL");
#endif
  set_program(platform::program_path(), LOCKSTEP_SCRIPT);
  return run_program(argc, argv, std::move(commands), export_run);
}
