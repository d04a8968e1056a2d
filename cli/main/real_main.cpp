// The program `lockstep-real`, which `lockstep` starts for the commands that run real code.
#include "cli/common/run_program.hpp"
#include "cli/extras/application.hpp"
#include "cli/extras/confirm.hpp"
#include "cli/main/companion.hpp"

int main(int argc, char** argv) {
  lockstep::suggest_commands_of_lockstep();
  return lockstep::run_program(argc, argv, {lockstep::add_confirm, lockstep::add_application}, lockstep::export_run);
}
