// From a fault's "when" to the event of a run, and back.
#pragma once

#include <optional>

#include "lab/scenario/format/scenario.hpp"
#include "sim/service/words.hpp"
#include "sim/trace/trace.hpp"

namespace lockstep {

/// All of it but its processes and its resource.
Trigger unbound_trigger(const TriggerSpec& when, const ServiceWords* service);

/// The index of the event that it waits for. Nothing: the run has none.
std::optional<std::size_t> find_trigger(const Trace& trace, const TriggerSpec& when);

/// The trigger that waits for this event. It counts only events of the same process, peer and command, so it finds
/// the event again after an edit that adds others.
TriggerSpec trigger_for(const Trace& trace, std::size_t event);

}  // namespace lockstep
