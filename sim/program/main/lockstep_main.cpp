// The program `lockstep`.
#include <algorithm>

#include "sim/program/application.hpp"
#include "sim/program/confirm.hpp"
#include "sim/program/common/commands.hpp"
#include "sim/program/common/run_program.hpp"
#include "sim/program/main/hand_over.hpp"

int main(int argc, char** argv) {
  std::vector<lockstep::AddCommand> commands = lockstep::all_commands();
#ifdef LOCKSTEP_WITH_CONFIRM
  commands.insert(std::find(commands.begin(), commands.end(), lockstep::add_shrink) + 1, lockstep::add_confirm);
  commands.push_back(lockstep::add_application);
#else
  const std::string command = argc > 1 ? argv[1] : "--help";
  const bool needs_real_code = command == "confirm" || command == "application";
#ifdef LOCKSTEP_BUILDS_CONFIRM
  if (needs_real_code || command == "generate" || command == "--help" || command == "-h")  // these list all commands
    return lockstep::hand_over(LOCKSTEP_SCRIPT, "--needs=real-code", argc, argv);
#else
  if (needs_real_code)
    return lockstep::refuse(lockstep::standard_console(), command, "this command needs Linux. On Windows, use WSL");
#endif
#endif
  return lockstep::run_program(argc, argv, std::move(commands), lockstep::export_run);
}
