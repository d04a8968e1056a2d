// A simulated run with only the facts that `lockstep confirm` can observe, for tests that need no server.
#pragma once

#include <map>
#include <utility>

#include "lab/real_run/real_properties.hpp"
#include "lab/scenario/run.hpp"
#include "sim/trace/wire_operations.hpp"

namespace lockstep::testing {

/// `has_keys`: as on Redis. `tells_validity`: the library says until when a lease is valid.
inline Run real_looking(const Run& simulated, bool has_keys, bool tells_validity = true) {
  const Trace& from = simulated.trace;
  Run real{.seed = simulated.seed, .bounds = simulated.bounds, .fault_begins = simulated.fault_begins};
  real.trace.set_properties(real::real_run_properties);
  for (const ProcessInfo& process : from.processes()) real.trace.declare_process(process.name, process.role);
  for (std::uint32_t id = 1; id <= from.resource_count(); ++id)
    real.trace.declare_resource(std::string(from.name_of(Resource(id))));
  const auto is = [&from](ProcessId process, Role role) { return process && from.role_of(process) == role; };
  const auto is_server = [&](ProcessId process) { return is(process, Role::node) || is(process, Role::monitor); };

  std::map<std::pair<MessageId, ProcessId>, Fact> on_wire;  // by simulated number and sender
  std::uint64_t last_id = 1'000'000;
  for (Fact fact : from.facts()) {
    const bool is_about_server = is_server(fact.process) || is_server(fact.peer);
    const bool is_key = fact.kind >= FactKind::key_set && fact.kind <= FactKind::memory_lost;
    const bool is_fault =
        fact.kind <= FactKind::restarted || (fact.kind >= FactKind::link_cut && fact.kind <= FactKind::link_changed);
    if (is_about_server && fact.kind >= FactKind::message_sent && fact.kind <= FactKind::message_lost) {
      if (!is(fact.process, Role::client) && !is(fact.peer, Role::client)) continue;
      Fact& sent = on_wire[{fact.message, fact.kind == FactKind::message_delivered ? fact.peer : fact.process}];
      if (fact.kind == FactKind::message_sent) {
        const bool is_lock = fact.resource && simulated.history.is_lock(fact.resource);
        const Operation about_lock = is_server(fact.peer) ? wire::op::lock_request : wire::op::lock_reply;
        sent = {.operation = is_lock ? about_lock : wire::op::other_data,
                .resource = is_lock ? fact.resource : Resource(),
                .message = MessageId(++last_id)};
      }
      real.trace.append({.at = fact.at,
                         .kind = fact.kind,
                         .operation = sent.operation,
                         .process = fact.process,
                         .peer = fact.peer,
                         .resource = sent.resource,
                         .message = sent.message,
                         .value = fact.kind == FactKind::message_lost ? fact.value : 0});
      continue;
    }
    if (is_about_server && !is_fault && !(is_key && has_keys)) continue;
    if (is_key) fact.operation = no_operation;
    if (!tells_validity && (fact.kind == FactKind::granted || fact.kind == FactKind::extended)) fact.value = never_ends;
    real.trace.append(fact);
  }
  real.history = History(real.trace);
  real.violations = check_all(real.trace, real.history, real.bounds);
  if (!tells_validity)
    std::erase_if(real.violations, [](const Violation& one) { return one.check == Check::lease_overlap; });
  return real;
}

}  // namespace lockstep::testing
