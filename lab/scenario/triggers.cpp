#include "lab/scenario/triggers.hpp"

#include "algorithms/user/user_locks.hpp"
#include "sim/kernel/ascii.hpp"
#include "sim/model/trigger_count.hpp"
#include "sim/services/list/words.hpp"
#include "sim/trace/store_operations.hpp"

namespace lockstep {
namespace {

/// A name that the trace lacks gets an id that matches nothing.
template <class Id>
Id id_named(const Trace& trace, const std::string& name, std::size_t count) {
  if (name.empty()) return Id();
  std::uint32_t id = 1;
  while (id <= count && trace.name_of(Id(id)) != name) ++id;
  return Id(id);
}

Trigger trigger_in(const Trace& trace, const TriggerSpec& when) {
  Trigger trigger = unbound_trigger(when, service_words_of(trace));
  trigger.process = id_named<ProcessId>(trace, when.process, trace.processes().size());
  trigger.peer = id_named<ProcessId>(trace, when.peer, trace.processes().size());
  trigger.resource = id_named<Resource>(trace, when.resource, trace.resource_count());
  return trigger;
}

/// Of the request that the event belongs to. Empty: it is no Redis command of a user's lock.
std::string command_of_event(const Trace& trace, std::size_t event) {
  const Fact& fact = trace.facts()[event];
  if (fact.operation == no_operation || !words_of(fact.operation).has_payload) return "";
  for (std::size_t i = event + 1; i-- > 0;) {
    const Fact& sent = trace.facts()[i];
    if (sent.message != fact.message || sent.kind != FactKind::message_sent ||
        trace.role_of(sent.process) != Role::client || sent.value == 0)
      continue;
    const std::string text = trace.payload(sent.value).text(), name = text.substr(0, text.find(' '));
    return trace.payload(sent.value).is_command(name) && is_redis_command(name) ? name : "";
  }
  return "";
}

/// Of two operations with one name, a file can name only the first.
bool is_meant_by_its_name(Operation operation, const Trace& trace) {
  if (const ServiceWords* const service = service_words_of(trace); service != nullptr && operation != no_operation)
    for (const OperationWords& own : service->operations)
      if (equal_ignoring_case(own.name, name_of(operation))) return own.operation == operation;
  return true;
}

}  // namespace

Trigger unbound_trigger(const TriggerSpec& when, const ServiceWords* service) {
  Trigger trigger{.fact = when.fact, .operation = when.operation, .nth = when.nth, .command = when.command};
  if (when.operation != no_operation) trigger.command = name_of(when.operation);
  if (when.command == any_write) trigger.operations = store::op::writes;
  if (service == nullptr || trigger.command.empty()) return trigger;
  if (when.operation == no_operation)
    for (const Operation operation : operations_of_command(when.command, *service)) trigger.operations.add(operation);
  // "get master" is no GET.
  const bool is_phrase = trigger.command.find(' ') != std::string::npos && trigger.command.back() >= 'a';
  for (const OperationWords& own : service->operations) {
    if (!own.has_payload) continue;
    if (own.also == trigger.command) trigger.alias = own.operation;
    if (!is_phrase) trigger.carriers.add(own.operation);
  }
  return trigger;
}

std::optional<std::size_t> find_trigger(const Trace& trace, const TriggerSpec& when) {
  const Trigger trigger = trigger_in(trace, when);
  TriggerCount count;
  for (std::size_t i = 0; i < trace.facts().size(); ++i)
    if (count.add(trigger, trace.facts()[i], trace)) return i;
  return std::nullopt;
}

TriggerSpec trigger_for(const Trace& trace, std::size_t event) {
  const Fact& fact = trace.facts()[event];
  TriggerSpec when{.fact = fact.kind,
                   .process = std::string(trace.name_of(fact.process)),
                   .nth = UINT64_MAX,
                   .command = command_of_event(trace, event)};
  if (store::op::writes.has(fact.operation)) when.command = any_write;  // fencing changes the operation
  if (when.command.empty() && is_meant_by_its_name(fact.operation, trace)) when.operation = fact.operation;
  if (fact.peer) when.peer = trace.name_of(fact.peer);
  if (!fact.peer && fact.resource) when.resource = trace.name_of(fact.resource);
  const Trigger trigger = trigger_in(trace, when);
  TriggerCount count;
  for (const Fact& earlier : trace.facts().first(event + 1)) count.add(trigger, earlier, trace);
  when.nth = count.matched();
  return when;
}

}  // namespace lockstep
