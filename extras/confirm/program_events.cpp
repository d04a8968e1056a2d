#include "extras/confirm/program_events.hpp"

namespace lockstep::confirm {
namespace {

bool has_fact(const Trace& trace, FactKind kind, ProcessId process = {}) {
  return count_facts(trace, [=](const Fact& fact) {
           return fact.kind == kind && fact.outcome != Outcome::unknown && (!process || fact.process == process);
         }) > 0;
}

/// It has been under way for over a second when the run ends.
bool has_hanging_release(const Trace& trace, ProcessId client) {
  TrueTime began = TrueTime::max();
  for (const Fact& fact : trace.facts()) {
    if (fact.process != client) continue;
    if (fact.kind == FactKind::release_started) began = fact.at;
    if (fact.kind == FactKind::released || fact.kind == FactKind::crashed) began = TrueTime::max();
  }
  return began != TrueTime::max() && trace.end() - began > std::chrono::seconds(1);
}

}  // namespace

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

bool leaves_keys(const Trace& trace) {
  const bool has_released = count_facts(trace, [](const Fact& fact) {
                              return fact.kind == FactKind::released && fact.outcome == Outcome::yes;
                            }) > 0;
  return has_released && has_fact(trace, FactKind::key_set) && !has_fact(trace, FactKind::key_deleted);
}

std::string shortfall_of(const Trace& simulated, const Trace& real) {
  for (std::uint32_t id = 1; id <= real.processes().size(); ++id) {
    const ProcessId client(id);
    const std::string name(real.name_of(client));
    if (has_fact(simulated, FactKind::granted, client) && !has_fact(real, FactKind::granted, client))
      return name + " never got a lock";
    if (has_hanging_release(real, client) && !has_hanging_release(simulated, client))
      return name + "'s release never returned";
  }
  if (has_fact(simulated, FactKind::released) && !has_fact(real, FactKind::released)) return "every release failed";
  if (has_fact(simulated, FactKind::key_deleted) && leaves_keys(real)) return "no release deleted the lock's key";
  if (has_fact(real, FactKind::extension_failed) && !has_fact(real, FactKind::extended) &&
      has_fact(simulated, FactKind::extended) && !has_fact(simulated, FactKind::extension_failed))
    return "every renewal failed";
  return "";
}

}  // namespace lockstep::confirm
