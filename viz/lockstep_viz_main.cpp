// The program `lockstep-viz`.
#include "viz/viz_main.hpp"

int main(int argc, char** argv) { return lockstep::viz::viewer_main(argc, argv); }
