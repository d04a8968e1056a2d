// The viewer's command line, for lockstep-viz and for programs with locks of their own.
#pragma once

namespace lockstep::viz {

/// Returns the exit status.
int viewer_main(int argc, char** argv);

}  // namespace lockstep::viz
