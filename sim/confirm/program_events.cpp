#include "sim/confirm/program_events.hpp"

namespace lockstep::confirm {

bool is_recorded_alike(const Trace& trace, const Fact& fact) {
  const auto is_store = [&trace](ProcessId id) { return id && trace.role_of(id) == Role::store; };
  const FactKind kind = fact.kind;
  return is_phase_change(fact) || is_store(fact.process) || is_store(fact.peer) || kind <= FactKind::restarted ||
         (kind >= FactKind::link_cut && kind <= FactKind::link_changed) || kind == FactKind::lease_abandoned ||
         (kind >= FactKind::job_due && kind <= FactKind::write_started);
}

std::vector<ProcessId> order_of_grants(const Trace& trace, TrueTime until) {
  std::vector<ProcessId> clients;
  for (const Fact& fact : trace.facts())
    if (fact.kind == FactKind::granted && fact.at <= until) clients.push_back(fact.process);
  return clients;
}

}  // namespace lockstep::confirm
