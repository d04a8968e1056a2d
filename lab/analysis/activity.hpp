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

/// From the worst to the best. The journals of searches store the numbers.
enum class Firing : std::uint8_t { never, after_clients, in_time };

/// How the faults of a run's scenario have fired. Needs: the run outlives this.
class Firings {
 public:
  explicit Firings(const Run& run) : run_(&run) {}

  Firing of(std::size_t fault) {
    const TrueTime begin = run_->fault_begins.at(fault);
    if (begin == TrueTime::max()) return Firing::never;
    return begin <= clients_done() ? Firing::in_time : Firing::after_clients;
  }
  /// It takes a pass over the history, which most runs of a sweep do not need.
  TrueTime clients_done() {
    if (done_ == TrueTime::max()) done_ = end_of_activity(*run_);
    return done_;
  }

 private:
  const Run* run_;
  TrueTime done_ = TrueTime::max();
};

}  // namespace lockstep
