// The messages in the simulated network's own memory, for comparison with what the trace says.
#pragma once

#include <set>

#include "lab/scenario/format/scenario.hpp"

namespace lockstep::schedule {

struct NetworkTruth {
  /// By number and sender, without heartbeats.
  using Messages = std::set<std::pair<MessageId, ProcessId>>;

  Messages existing;  ///< in flight, or waiting at their receivers
  Messages held;
  Messages lost;  ///< at least once
  Messages kept;  ///< by their client, until it has connected again
};

NetworkTruth network_at(const Scenario& scenario, TrueTime at);

}  // namespace lockstep::schedule
