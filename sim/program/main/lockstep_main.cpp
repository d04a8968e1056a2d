// The program `lockstep`.
#include <algorithm>

#include "sim/program/application.hpp"
#include "sim/program/confirm.hpp"
#include "sim/program/common/commands.hpp"
#include "sim/program/common/run_program.hpp"

int main(int argc, char** argv) {
  std::vector<lockstep::AddCommand> commands = lockstep::all_commands();
#ifdef LOCKSTEP_WITH_CONFIRM
  commands.insert(std::find(commands.begin(), commands.end(), lockstep::add_shrink) + 1, lockstep::add_confirm);
  commands.push_back(lockstep::add_application);
#endif
  return lockstep::run_program(argc, argv, std::move(commands), lockstep::export_run);
}
