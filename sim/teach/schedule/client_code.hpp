// A client's code, and the lines at which it is at one instant of a run.
#pragma once

#include <string>
#include <vector>

#include "sim/report/picture/recording.hpp"

namespace lockstep::schedule {

struct Listing {
  std::vector<std::string> lines;
  int current = 0;  ///< from 1; zero: none
};

struct ClientCode {
  ProcessId client{};
  Listing steps;  ///< empty for a worker of jobs
  Listing lua;    ///< empty for a built-in lock
};

/// A client is at the line that it waits in. One that has crashed is at none.
ClientCode code_of(const picture::Recording& recording, ProcessId client, TrueTime at);

}  // namespace lockstep::schedule
