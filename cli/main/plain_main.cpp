// The same program with fewer commands and without exports: what `./lockstep run` builds first, since the rest takes long to
// compile.
#include "cli/check.hpp"
#include "cli/common/run_program.hpp"
#include "cli/main/hand_over.hpp"
#include "cli/run.hpp"
#include "lab/scenario/program_name.hpp"

int main(int argc, char** argv) {
  using namespace lockstep;
  const AddCommand run = [](CLI::App& app, const CommandContext& context) { return add_run_with(app, context, nullptr); };
  const AddCommand check = [](CLI::App& app, const CommandContext& context) { return add_check_with(app, context, nullptr, nullptr); };
  set_program(LOCKSTEP_SCRIPT, LOCKSTEP_SCRIPT);  // which has every command
  const int status = run_program(argc, argv, {run, check, add_list, add_schema}, nullptr);
  std::vector<std::string> arguments(argv, argv + argc);
  arguments.front() = "--needs=sweeps";
  return status == needs_sweeps ? hand_over(LOCKSTEP_SCRIPT, arguments) : status;
}
