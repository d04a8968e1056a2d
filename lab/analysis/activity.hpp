// When the clients of a run were done. A fault that begins later has tested nothing.
#pragma once

#include <algorithm>

#include "lab/scenario/run.hpp"

namespace lockstep {

/// The end of the last acquire, critical section, release or use of a store; that of the run if there is no acquire.
inline TrueTime end_of_activity(const Run& run) {
  const History& history = run.history;
  if (history.acquisitions().empty()) return run.trace.end();
  TrueTime last = history.store_facts().empty() ? TrueTime() : run.trace.facts()[history.store_facts().back()].at;
  for (const Acquisition& one : history.acquisitions()) {
    last = std::max(last, one.granted ? one.belief_ended.at : one.wait_ended.at);
    if (one.release_started) last = std::max(last, one.released ? one.released.at : run.trace.end());
  }
  return last;
}

}  // namespace lockstep
