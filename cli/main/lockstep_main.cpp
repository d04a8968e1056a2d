// The program `lockstep`.
#include <algorithm>

#include "cli/extras/application.hpp"
#include "cli/extras/confirm.hpp"
#include "cli/common/commands.hpp"
#include "cli/common/run_program.hpp"
#include "cli/main/hand_over.hpp"
#include "lab/scenario/program_name.hpp"

int main(int argc, char** argv) {
  std::vector<lockstep::AddCommand> commands = lockstep::all_commands();
  const auto add_real_code = [&commands](lockstep::AddCommand confirm, lockstep::AddCommand application) {
    commands.insert(std::find(commands.begin(), commands.end(), lockstep::add_shrink) + 1, confirm);
    commands.push_back(application);
  };
#ifdef LOCKSTEP_WITH_CONFIRM
  add_real_code(lockstep::add_confirm, lockstep::add_application);
#else
  const std::string command = argc > 1 ? argv[1] : "";
  const bool needs_real_code = command == "confirm" || command == "application";
#ifdef LOCKSTEP_BUILDS_CONFIRM
  const bool wants_help = std::any_of(argv, argv + argc, [](std::string_view word) { return word == "--help" || word == "-h"; });
  if (!wants_help && (needs_real_code || command == "generate"))  // it lists all options
    return lockstep::hand_over(LOCKSTEP_SCRIPT, "--needs=real-code", argc, argv);
  add_real_code(lockstep::add_unbuilt_confirm, lockstep::add_unbuilt_application);
#else
  static_cast<void>(add_real_code);
  if (needs_real_code)
    return lockstep::refuse(lockstep::standard_console(), command, "this command needs Linux. On Windows, use WSL");
#endif
#endif
  lockstep::set_program(lockstep::platform::program_path(), LOCKSTEP_SCRIPT);
  return lockstep::run_program(argc, argv, std::move(commands), lockstep::export_run);
}
