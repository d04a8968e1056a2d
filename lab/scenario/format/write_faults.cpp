// Faults as a scenario file has them.
#include "sim/services/list/services.hpp"
#include "sim/services/list/words.hpp"
#include "lab/input/units.hpp"
#include "lab/scenario/format/write.hpp"
#include "lab/scenario/format/write_parts.hpp"

namespace lockstep {
namespace {

using writing::append;
using writing::duration;
using writing::number;
using writing::word;

/// In the short words where they say the same: {"client": "alice", "acquired": "file"}.
Json trigger_of(const TriggerSpec& trigger) {
  Json object = Json::object();
  if (!trigger.process.empty()) object["process"] = trigger.process;
  const std::string operation = trigger.operation == no_operation ? trigger.command : std::string(name_of(trigger.operation));
  const TriggerWord* found = nullptr;
  for (const TriggerWord& candidate : trigger_words()) {
    if (candidate.fact != trigger.fact) continue;
    const bool fits = candidate.names_operation
                          ? !operation.empty()
                          : !trigger.resource.empty() && operation.empty() && trigger.peer.empty();
    if (fits) found = &candidate;
  }
  if (found != nullptr && !found->names_operation) {
    object[std::string(found->name)] = trigger.resource;
  } else {
    if (found != nullptr) {
      object[std::string(found->name)] = operation;
    } else {
      object["fact"] = std::string(name_of(trigger.fact));
      if (!operation.empty()) object["operation"] = operation;
    }
    if (!trigger.peer.empty()) object["peer"] = trigger.peer;
    if (!trigger.resource.empty()) object["resource"] = trigger.resource;
  }
  if (trigger.nth != 1) object["nth"] = trigger.nth;
  return object;
}

Json list_or_one(const std::vector<std::string>& names) { return names.size() == 1 ? Json(names[0]) : Json(names); }

Json groups_of(const FaultSpec& fault) {
  Json groups = fault.groups;
  if (fault.aim != FaultAim::none) groups[0] = Json::array({fault_aim_names[static_cast<std::size_t>(fault.aim)]});
  return groups;
}

void write_data(const FaultSpec& fault, Json& object) {
  if (fault.data_kept) append(object, "data", word(data_words(), *fault.data_kept ? 1 : 0));
}

}  // namespace

Json to_json(const FaultSpec& fault) {
  Json object = Json::object();
  if (fault.at) append(object, "at", to_json(*fault.at));
  if (fault.when) append(object, "when", trigger_of(*fault.when));
  if (fault.every) append(object, "every", to_json(*fault.every));
  if (fault.rate) append(object, "rate", format_rate(*fault.rate));
  if (fault.when && !(fault.after == Distribution())) append(object, "after", to_json(fault.after));
  if (fault.probability != 1) append(object, "probability", number(fault.probability));

  const FaultWord* kind = nullptr;
  for (const FaultWord& candidate : fault_words())
    if (kind == nullptr && candidate.kind == fault.kind) kind = &candidate;
  const std::string name(kind->name);
  if (kind->target == FaultTarget::lock) {
    append(object, name, fault.lock);
    append(object, own_fault(fault.kind)->on.empty() ? "to" : "on", list_or_one(fault.processes));
  } else if (kind->target != FaultTarget::link) {
    append(object, name, fault.aim == FaultAim::none ? list_or_one(fault.processes) : Json(fault_aim_names[static_cast<std::size_t>(fault.aim)]));
  } else if (fault.kind == FaultKind::loss) {
    append(object, name, number(fault.loss));
    append(object, "between", groups_of(fault));
  } else {
    append(object, name, groups_of(fault));
  }
  if (kind->target == FaultTarget::link && fault.one_way) append(object, "one_way", true);
  if (fault.lasts) append(object, "for", to_json(*fault.lasts));
  switch (fault.kind) {
    case FaultKind::slow:
    case FaultKind::slow_link:
    case FaultKind::slow_server:
      append(object, "times", number(fault.factor));
      break;
    case FaultKind::crash:
      if (fault.lasts) write_data(fault, object);
      break;
    case FaultKind::restart:
      write_data(fault, object);
      break;
    case FaultKind::step_clock:
      append(object, "by", duration(fault.by));
      break;
    case FaultKind::slew_clock:
      append(object, "by", duration(fault.by));
      append(object, "ppm", number(fault.ppm));
      break;
    case FaultKind::drift:
      append(object, "ppm", number(fault.ppm));
      append(object, "clock", fault.wall && fault.monotonic ? "both" : fault.wall ? "wall" : "monotonic");
      break;
    case FaultKind::suspend:
      if (fault.halts_wall_clock) append(object, "clock", "both");
      break;
    case FaultKind::power_loss:
    case FaultKind::shutdown:
    case FaultKind::slow_command:
    case FaultKind::cancel:
    case FaultKind::stop:
    case FaultKind::partition:
    case FaultKind::loss:
    case FaultKind::stall:
      break;
  }
  if (fault.own.object() != nullptr)
    writing::write_settings(*fault.own.settings(), fault.own.object(), writing::Write::changes, object);
  return object;
}

}  // namespace lockstep
