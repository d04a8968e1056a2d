// A client's code, and the lines at which it is at one instant of a run.
#pragma once

#include <string>
#include <vector>

#include "lab/report/picture/recording.hpp"

namespace lockstep::schedule {

struct Listing {
  std::vector<std::string> lines;
  int current = 0;                    ///< from 1; zero: none
  std::vector<std::string> values{};  ///< of this run, one for each line or none at all
  std::string title{};
};

struct ClientCode {
  ProcessId client{};
  Listing steps;      ///< empty for a worker of jobs
  Listing lua;        ///< empty for a built-in lock
  Listing call;       ///< the present or last acquire, release or renewal of a lock of the SETNX family, or of Redlock
  std::string fence;  ///< a fenced store's last comparison of this client's token, until its next acquire
};

/// A client is at the line that it waits in. One that has crashed is at none.
ClientCode code_of(const picture::Recording& recording, ProcessId client, TrueTime at);

/// The room that it needs, in lines.
std::size_t lines_for(const ClientCode& code);

/// `call` and `fence` as plain text, with each value and the current line in words.
std::vector<std::string> algorithm_text(const ClientCode& code);

}  // namespace lockstep::schedule
