// Counts the events of a run that match a fault's trigger.
#pragma once

#include <vector>

#include "sim/model/fault.hpp"
#include "sim/trace/trace.hpp"

namespace lockstep {

class TriggerCount {
 public:
  /// Whether this is the event that the trigger waits for. Needs: it was given all earlier ones, in order.
  bool add(const Trigger& trigger, const Fact& fact, const Trace& trace) {
    if (matched_ >= trigger.nth) return false;
    const bool is_command = trigger.carriers.has(fact.operation) && carries_command(trigger, fact, trace);
    return fact.kind == trigger.fact && (!trigger.process || fact.process == trigger.process) &&
           (!trigger.peer || fact.peer == trigger.peer) && (!trigger.resource || fact.resource == trigger.resource) &&
           (is_command || trigger.operations.has(fact.operation) ||
            (trigger.alias != no_operation && fact.operation == trigger.alias) ||
            (trigger.operation == no_operation ? trigger.command.empty() : fact.operation == trigger.operation)) &&
           ++matched_ == trigger.nth;
  }
  std::uint64_t matched() const { return matched_; }

 private:
  bool carries_command(const Trigger& trigger, const Fact& fact, const Trace& trace);

  std::uint64_t matched_ = 0;
  std::vector<MessageId> requests_;  // with that command, sorted
};

}  // namespace lockstep
