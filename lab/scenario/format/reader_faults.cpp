// Faults: when (exactly one trigger), what (exactly one kind), and what belongs to that kind.
#include <algorithm>
#include <set>

#include "algorithms/user/user_locks.hpp"
#include "sim/kernel/ascii.hpp"
#include "sim/kernel/phrases.hpp"
#include "sim/services/list/services.hpp"
#include "sim/services/list/words.hpp"
#include "lab/scenario/format/fault_names.hpp"
#include "lab/input/limits.hpp"
#include "lab/scenario/format/reader_parts.hpp"
#include "lab/input/suggestion.hpp"
#include "lab/input/units.hpp"

namespace lockstep::reading {
namespace {

/// Of a name that several services have, the scenario's own service is meant.
std::optional<Operation> operation_named(const std::string& name, const Scenario& scenario) {
  for (const OperationWords& own : service_of(scenario).words->operations)
    if (equal_ignoring_case(own.name, name)) return own.operation;
  for (const Operation operation : all_operations())
    if (equal_ignoring_case(name_of(operation), name)) return operation;
  return std::nullopt;
}

void read_operation(const JsonCursor& at, const Reading& reading, TriggerSpec& trigger) {
  const Scenario& scenario = reading.scenario;
  const auto has_users_lock = [&scenario](const ClientSpec& client) {
    const LockOptions& lock = scenario.algorithm_of(client);
    return lua_source_of(lock) != nullptr || lock.name == command_algorithm;
  };
  const std::string name = at.is_text() ? at.value().get<std::string>() : "";
  if (const std::optional<Operation> operation = operation_named(name, scenario))
    trigger.operation = *operation;
  else if (equal_ignoring_case(name, any_write))
    trigger.command = any_write;
  else if (!operations_of_command(name, *service_of(scenario).words).empty() ||
           (is_redis_command(name) && std::any_of(scenario.clients.begin(), scenario.clients.end(), has_users_lock)))
    trigger.command = name;
  else
    one_of(at, "an operation", operation_names());
}

/// A lock or a register, whichever the name is.
std::optional<std::string> resolve_resource(const JsonCursor& at, const Reading& reading) {
  std::vector<std::string> names(reading.locks.begin(), reading.locks.end());
  names.insert(names.end(), reading.registers.begin(), reading.registers.end());
  return one_of(at, "the name of a lock or a register", names);
}

std::optional<std::string> resolve_one(const JsonCursor& at, Roles roles, const Reading& reading) {
  const auto names = resolve(at, roles, false, reading);
  if (!names) return std::nullopt;
  if (names->size() == 1) return names->front();
  at.expected("the name of one process", describe(at.value()) + ", which names several");
  return std::nullopt;
}

TriggerSpec read_trigger(const JsonCursor& at, Reading& reading) {
  TriggerSpec trigger;
  ObjectCursor object(at, ObjectKind::trigger, "an object such as {\"client\": \"alice\", \"acquired\": \"file\"}");
  if (!object) return trigger;
  // Who.
  const std::vector<std::string> who = object.present({"process", "client", "node"});
  if (who.size() > 1) at.expected("one of \"process\", \"client\" and \"node\"", quoted_in_a_row(who));
  bool is_client = false, is_server = false;
  for (const std::string& key : who) {
    const JsonCursor value = *object.take(key);
    const Roles roles = key == "client" ? Roles::clients : key == "node" ? Roles::nodes : Roles::any;
    if (const auto name = resolve_one(value, roles, reading)) {
      trigger.process = *name;
      is_client = reading.processes.find(*name)->second == Role::client;
      is_server = !is_client;
    }
  }
  // What.
  std::vector<std::string> kinds;
  for (const TriggerWord& word : trigger_words()) kinds.emplace_back(word.name);
  kinds.insert(kinds.end(), {"before_write", "fact"});
  const std::vector<std::string> present = object.present(kinds);
  if (present.size() != 1) {
    at.expected((present.empty() ? "one of " : "only one of ") + quoted_choice(kinds),
                present.empty() ? "none of them" : quoted_in_a_row(present));
    for (const std::string& key : present) object.take(key);
    for (const char* key : {"peer", "resource", "operation", "nth"}) object.take(key);
    return trigger;
  }
  const JsonCursor value = *object.take(present[0]);
  bool by_fact = true, has_lock = false;
  for (const TriggerWord& word : trigger_words()) {
    if (word.name != present[0]) continue;
    by_fact = false;
    trigger.fact = word.fact;
    if (word.names_operation) {
      read_operation(value, reading, trigger);
      if (word.fact == FactKind::command_executed && is_client) {
        value.complain("never happens: " + quote(trigger.process) +
                       " is a client, and only nodes and stores execute commands");
      }
    } else {
      has_lock = true;
      trigger.resource = resolve_lock(value, reading).value_or("");
      if (is_server) {
        value.complain("never happens: " + quote(trigger.process) + " is a " +
                       std::string(name_of(reading.processes.find(trigger.process)->second)) +
                       ", and only clients have locks");
      }
    }
  }
  if (present[0] == "before_write") {
    has_lock = true;
    trigger.fact = FactKind::write_started;
    const std::vector<std::string> registers(reading.registers.begin(), reading.registers.end());
    trigger.resource = one_of(value, "the name of a register", registers).value_or("");
    if (is_server) value.complain("never happens: only clients write, and " + quote(trigger.process) + " is none");
  } else if (by_fact) {
    if (const auto fact = one_of(value, "an event kind", fact_names())) {
      for (const FactKind kind : all_fact_kinds())
        if (name_of(kind) == *fact) trigger.fact = kind;
      for (const FactWords& own : service_of(reading.scenario).words->facts)
        if (own.name == *fact) trigger.fact = own.kind;
    }
    if (const auto operation = object.take("operation")) read_operation(*operation, reading, trigger);
  }
  if (!has_lock) {
    if (const auto peer = object.take("peer")) trigger.peer = resolve_one(*peer, Roles::any, reading).value_or("");
    if (const auto resource = object.take("resource"))
      trigger.resource = resolve_resource(*resource, reading).value_or("");
  }
  if (const auto nth = object.take("nth")) trigger.nth = nth->natural(1, 1'000'000'000).value_or(1);
  object.finish("with \"" + present[0] + "\"");
  return trigger;
}

void read_when(ObjectCursor& object, FaultSpec& fault, Reading& reading) {
  const std::vector<std::string> all = {"at", "when", "every", "rate"};
  const std::vector<std::string> present = object.present(all);
  if (present.size() != 1) {
    object.at().expected(
        (present.empty() ? "one of " : "only one of ") + quoted_choice(all) + " to say when it happens",
        present.empty() ? "none of them" : quoted_in_a_row(present));
  }
  if (const auto at = object.take("at")) {
    fault.at = read_distribution(*at, reading);
    if (fault.at && fault.at->smallest() >= reading.scenario.duration) {
      at->expected("a time before the end of the run (" + format_duration(reading.scenario.duration) + ")");
    }
  }
  if (const auto when = object.take("when")) fault.when = read_trigger(*when, reading);
  if (const auto every = object.take("every")) fault.every = read_positive_distribution(*every, reading);
  if (const auto rate = object.take("rate")) {
    const auto mean = rate->is_text() ? parse_rate(rate->value().get_ref<const std::string&>()) : std::nullopt;
    fault.rate = mean;
    if (!mean) rate->expected(std::string(a_rate));
  }
  if (const auto after = object.take("after")) {
    fault.after = read_distribution(*after, reading).value_or(Distribution());
    if (!object.has("when")) after->complain("has no effect without \"when\"");
  }
  if (const auto probability = object.take("probability")) fault.probability = probability->probability().value_or(1);
}

std::vector<std::string> read_processes(const JsonCursor& at, Roles roles, const Reading& reading) {
  if (!at.is_array()) return resolve(at, roles, false, reading).value_or(std::vector<std::string>());
  const auto elements = at.elements();
  if (elements->empty()) at.expected("at least one name");
  std::vector<std::string> result;
  std::set<std::string> seen;
  for (const JsonCursor& element : *elements) {
    for (const std::string& name : resolve(element, roles, false, reading).value_or(std::vector<std::string>())) {
      if (seen.insert(name).second) {
        result.push_back(name);
      } else {
        element.expected("each name once", quote(name) + " again");
        break;
      }
    }
  }
  return result;
}

/// Two groups; of a single one the other is everybody else.
std::vector<std::vector<std::string>> read_groups(const JsonCursor& at, const Reading& reading) {
  constexpr std::string_view form = "one or two groups of names, such as [[\"alice\"], [\"n1\", \"n2\"]]";
  const auto elements = at.elements(form);
  if (!elements) return {};
  if (elements->empty() || elements->size() > 2) {
    at.expected(std::string(form));
    return {};
  }
  std::vector<std::vector<std::string>> groups;
  std::set<std::string> seen;
  std::map<std::string, std::size_t> group_of;  // by the process that runs them: its tasks share its links
  bool good = true;
  for (const JsonCursor& element : *elements) {
    std::vector<std::string>& group = groups.emplace_back();
    const auto names = element.elements("a group of names, such as [\"alice\", \"bob\"]");
    good = good && names.has_value();
    if (!names) continue;
    if (names->empty()) {
      element.expected("at least one name in a group");
      good = false;
    }
    for (const JsonCursor& name : *names) {
      const auto processes = resolve(name, Roles::any, true, reading);
      good = good && processes.has_value();
      if (!processes) continue;
      for (const std::string& process : *processes) {
        if (!seen.insert(process).second) {
          name.expected("each process in one group only", quote(process) + " again");
          good = false;
          break;
        }
        const std::string& host = process_running(process, reading);
        if (group_of.try_emplace(host, groups.size()).first->second != groups.size()) {
          name.expected("all tasks of a process in one group", quote(process) + " apart from the rest of " + quote(host));
          good = false;
          break;
        }
        group.push_back(process);
      }
    }
  }
  if (!good) return {};
  if (groups.size() == 1) {
    std::vector<std::string>& others = groups.emplace_back();
    for (const std::string& process : reading.process_names) {
      if (!group_of.contains(process_running(process, reading))) others.push_back(process);
    }
    if (others.empty()) at.expected("a process outside the only group", "none");
  }
  return groups;
}

/// "leader", "follower" or "holder", unless the scenario has something of that name. Gives those who may have the role.
std::optional<std::vector<std::string>> read_aim(const JsonCursor& at, Roles roles, FaultSpec& fault, const Reading& reading) {
  const std::string name = at.is_text() ? at.value().get<std::string>() : "";
  const auto aim = std::find(fault_aim_names.begin() + 1, fault_aim_names.end(), name) - fault_aim_names.begin();
  if (aim == std::ssize(fault_aim_names) || reading.processes.contains(name) || reading.populations.contains(name) ||
      reading.sites.contains(name) || reading.shared_processes.contains(name))
    return std::nullopt;
  fault.aim = static_cast<FaultAim>(aim);
  const Scenario& scenario = reading.scenario;
  std::vector<std::string> names;
  if (fault.aim == FaultAim::holder) {
    if (roles == Roles::servers) at.expected("a server", "\"holder\", which is a client");
    for (const ClientSpec& client : scenario.clients) names.push_back(client.name);
    return names;
  }
  bool has_replica = service_of(scenario).original == nullptr;
  for (const NodeSpec& node : scenario.nodes) {
    names.push_back(node.name);
    has_replica |= !original_of(scenario, node).empty();
  }
  if (roles == Roles::clients)
    at.expected("a client", quote(name) + ", which is a node");
  else if (names.size() > 1 && !has_replica)
    at.expected("the name of a node", quote(name) + ", but these nodes are independent of each other");
  else if (names.size() == 1 && fault.aim == FaultAim::follower)
    at.expected("the name of a process", "\"follower\", but there is only one node");
  return names;
}

std::vector<std::string> read_targets(const JsonCursor& at, Roles roles, FaultSpec& fault, const Reading& reading) {
  const auto aimed = read_aim(at, roles, fault, reading);
  return aimed ? *aimed : read_processes(at, roles, reading);
}

/// As read_groups(), but the first group may be a role alone.
std::vector<std::vector<std::string>> read_ends(const JsonCursor& at, FaultSpec& fault, const Reading& reading) {
  const Json& groups = at.value();
  if (!groups.is_array() || groups.empty() || groups.size() > 2 || !groups[0].is_array() || groups[0].size() != 1)
    return read_groups(at, reading);
  const auto aimed = read_aim(JsonCursor(groups[0][0], at.pointer() + "/0/0", at.problems()), Roles::any, fault, reading);
  if (!aimed) return read_groups(at, reading);
  if (groups.size() == 1) return {*aimed, reading.process_names};
  std::vector<std::string> peers;
  const JsonCursor second(groups[1], at.pointer() + "/1", at.problems());
  for (const JsonCursor& name : second.elements("a group of names").value_or(std::vector<JsonCursor>()))
    for (const std::string& peer : resolve(name, Roles::any, true, reading).value_or(std::vector<std::string>()))
      if (std::find(peers.begin(), peers.end(), peer) == peers.end()) peers.push_back(peer);
  if (groups[1].is_array() && groups[1].empty()) second.expected("at least one name in a group");
  return {*aimed, peers};
}

/// A lock, and the node that the fault befalls.
void read_lock_and_node(ObjectCursor& object, const OwnFault& own, FaultSpec& fault, const JsonCursor& lock,
                        const Reading& reading) {
  fault.lock = resolve_lock(lock, reading).value_or("");
  if (!own.on.empty()) {
    for (const NodeSpec& node : reading.scenario.nodes) fault.processes.push_back(node.name);
    if (const auto on = object.take("on")) fault.processes = read_processes(*on, Roles::nodes, reading);
    return;
  }
  const auto to = object.take("to");
  if (!to) return object.missing("to", std::string(own.to));
  if (const auto name = resolve_one(*to, Roles::nodes, reading)) fault.processes = {*name};
}

void read_own(ObjectCursor& object, const OwnFault& own, FaultSpec& fault, const JsonCursor& value, Reading& reading) {
  const LockService& service = service_of(reading.scenario);
  if (std::none_of(service.faults.begin(), service.faults.end(), [&](const OwnFault& one) { return &one == &own; }))
    value.complain("does not apply to nodes of " + std::string(service.name));
  if (!own.names_lock())
    fault.processes = read_processes(value, Roles::nodes, reading);
  else
    read_lock_and_node(object, own, fault, value, reading);
  if (!own.lasts.empty() && !object.has("for")) object.missing("for", std::string(own.lasts));
  if (own.settings != nullptr) {
    fault.own = Values(*own.settings);
    read_settings(object, *own.settings, fault.own.edit(), reading);
  }
  reading.demands.faults.push_back({own.kind, object.at().pointer(), fault.processes, fault.lock});
}

void read_what(ObjectCursor& object, const FaultWord& word, FaultSpec& fault, Reading& reading) {
  const JsonCursor value = *object.take(word.name);
  const std::string kind(word.name);
  fault.kind = word.kind;
  switch (word.target) {
    case FaultTarget::process:
      fault.processes = read_targets(value, Roles::any, fault, reading);
      break;
    case FaultTarget::server:
      fault.processes = read_targets(value, Roles::servers, fault, reading);
      break;
    case FaultTarget::client:
      fault.processes = read_targets(value, Roles::clients, fault, reading);
      break;
    case FaultTarget::link:
      if (word.kind == FaultKind::loss) {
        fault.loss = value.probability().value_or(0);
        if (const auto between = object.take("between")) {
          fault.groups = read_ends(*between, fault, reading);
        } else {
          object.missing("between", "one or two groups of names, between which messages are lost");
        }
      } else {
        fault.groups = read_ends(value, fault, reading);
      }
      if (const auto one_way = object.take("one_way")) fault.one_way = one_way->boolean().value_or(false);
      break;
    case FaultTarget::node:
    case FaultTarget::lock:
      read_own(object, *own_fault(word.kind), fault, value, reading);
      break;
  }
  const bool instantaneous = is_instant(word.kind);
  const bool lasts = object.has("for");
  if (!instantaneous) {
    if (const auto at = object.take("for")) fault.lasts = read_distribution(*at, reading);
  }
  switch (word.kind) {
    case FaultKind::slow:
    case FaultKind::slow_link:
    case FaultKind::slow_server:
      if (const auto times = object.take("times")) {
        fault.factor = times->number(0.001, 1e6, "a factor from 0.001 to 1000000").value_or(1);
        if (fault.factor < 1)
          reading.notes.insert("A fault with \"times\" below 1 makes its target faster. For a tenth of the speed, use 10.");
      } else {
        object.missing("times", "the slowdown factor");
      }
      break;
    case FaultKind::crash:
    case FaultKind::restart:
      if (const auto data = object.take("data")) {
        const auto index = data->word(names_of(data_words()));
        if (index != std::size_t{2}) fault.data_kept = index == std::size_t{1};
        if (word.kind == FaultKind::crash && !lasts) data->complain("has no effect without \"for\": it never restarts");
      }
      break;
    case FaultKind::step_clock:
    case FaultKind::slew_clock:
      if (const auto by = object.take("by")) {
        fault.by = by->signed_duration().value_or(Duration(0));
      } else {
        object.missing("by", "how far the clock is moved");
      }
      if (word.kind == FaultKind::slew_clock) {
        fault.ppm = 500;
        if (const auto ppm = object.take("ppm"))
          fault.ppm = ppm->number(0.001, 900'000, "a maximum slew rate in ppm from 0.001 to 900000").value_or(500);
      }
      break;
    case FaultKind::drift:
      if (const auto ppm = object.take("ppm")) {
        fault.ppm =
            ppm->number(-1'000'000, 900'000, "a drift in ppm from -1000000 (frozen) to 900000").value_or(0);
      } else {
        object.missing("ppm", "the drift in ppm");
      }
      if (const auto clock = object.take("clock")) {
        const auto index = clock->word({"wall", "monotonic", "both"});
        fault.wall = index != std::size_t{1};
        fault.monotonic = index != std::size_t{0};
      }
      break;
    case FaultKind::slow_command:
      if (!lasts) object.missing("for", "how long the command takes");
      break;
    case FaultKind::suspend:
      fault.halts_wall_clock = word.halts_wall_clock;
      if (word.halts_wall_clock) break;
      if (const auto clock = object.take("clock")) fault.halts_wall_clock = clock->word({"monotonic", "both"}) == std::size_t{1};
      break;
    case FaultKind::stop:
    case FaultKind::partition:
    case FaultKind::loss:
    case FaultKind::stall:
    case FaultKind::power_loss:
    case FaultKind::shutdown:
    case FaultKind::cancel:
      break;
  }
  object.finish("with \"" + kind + "\"");
}

}  // namespace

void read_faults(ObjectCursor& root, Reading& reading) {
  const auto at = root.take("faults");
  if (!at) return;
  const auto elements = at->elements("an array of faults");
  if (!elements) return;
  if (elements->size() > limits::faults) {
    at->expected("at most " + std::to_string(limits::faults) + " faults");
    return;
  }
  std::vector<std::string> kinds;
  for (const FaultWord& word : fault_words()) kinds.emplace_back(word.name);
  const std::vector<std::string> names = fault_names(at->value());
  std::set<std::string> taken;
  for (const JsonCursor& element : *elements) {
    ObjectCursor object(element, ObjectKind::fault,
                        "a fault such as {\"at\": \"3s\", \"stop\": \"alice\", \"for\": \"15s\"}");
    if (!object) continue;
    FaultSpec fault;
    fault.name = names[static_cast<std::size_t>(&element - elements->data())];
    const bool is_alone = taken.insert(fault.name).second;
    if (const auto name = object.take("name")) {
      if (name->text("a name, such as \"long pauses\"") && !is_alone)
        name->expected("a unique fault name", quote(fault.name) + " again");
    }
    read_when(object, fault, reading);
    const std::vector<std::string> present = object.present(kinds);
    if (present.size() != 1) {
      element.expected((present.empty() ? "one of " : "only one of ") + quoted_choice(kinds) + " to say what happens",
                       present.empty() ? "none of them" : quoted_in_a_row(present));
      continue;
    }
    for (const FaultWord& word : fault_words()) {
      if (word.name == present[0]) read_what(object, word, fault, reading);
    }
    reading.scenario.faults.push_back(std::move(fault));
  }
}

}  // namespace lockstep::reading
