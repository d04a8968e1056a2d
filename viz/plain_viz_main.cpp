// The unoptimised viewer. It has the command `view` too, so that the program `lockstep` need not be built.
#include <string_view>

#include "sim/program/common/commands.hpp"
#include "sim/program/common/run_program.hpp"
#include "viz/viz_main.hpp"

int main(int argc, char** argv) {
  if (argc > 1 && std::string_view(argv[1]) == "view")
    return lockstep::run_program(argc, argv, {lockstep::add_view}, nullptr);
  return lockstep::viz::viewer_main(argc, argv);
}
