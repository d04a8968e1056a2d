// The program `lockstep-viz`.
#include <filesystem>

#include "lab/platform/system.hpp"
#include "lab/scenario/program_name.hpp"
#include "cli/viewer/viz_main.hpp"

int main(int argc, char** argv) {
  // The commands that it suggests are those of the program beside it.
  lockstep::set_program(std::filesystem::path(lockstep::platform::program_path()).replace_filename("lockstep").string(),
                        LOCKSTEP_SCRIPT);
  return lockstep::viz::viewer_main(argc, argv);
}
