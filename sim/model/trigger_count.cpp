#include "sim/model/trigger_count.hpp"

#include <algorithm>

namespace lockstep {

// Only the sending of a request has its payload. Its arrival, execution and reply have its number.
bool TriggerCount::carries_command(const Trigger& trigger, const Fact& fact, const Trace& trace) {
  const auto place = std::lower_bound(requests_.begin(), requests_.end(), fact.message);
  if (place != requests_.end() && *place == fact.message) return true;
  if (fact.kind != FactKind::message_sent || trace.role_of(fact.process) != Role::client || fact.value == 0 ||
      !trace.payload(fact.value).is_command(trigger.command))
    return false;
  requests_.insert(place, fact.message);
  return true;
}

}  // namespace lockstep
