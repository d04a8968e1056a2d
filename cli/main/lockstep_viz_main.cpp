// The program `lockstep-viz`.
#include "cli/main/companion.hpp"
#include "cli/viewer/viz_main.hpp"

int main(int argc, char** argv) {
  lockstep::suggest_commands_of_lockstep();
  return lockstep::viz::viewer_main(argc, argv);
}
