#include "lab/analysis/tested_cause/tested_cause.hpp"

#include "algorithms/user/user_locks.hpp"
#include "lab/analysis/cause/events.hpp"
#include "lab/analysis/cause/steps.hpp"
#include "lab/analysis/tested_cause/fault_evidence.hpp"
#include "lab/analysis/tested_cause/node_timeout.hpp"
#include "lab/analysis/tested_cause/script_mechanism.hpp"
#include "lab/analysis/tested_cause/sufficient_faults.hpp"
#include "sim/kernel/assert.hpp"

namespace lockstep {
namespace exports {
namespace {

bool has_process(const FaultOccurrence& fault, ProcessId process) {
  return std::count(fault.processes.begin(), fault.processes.end(), process) > 0;
}

/// The first stale write or lost update under an acquisition of the violation.
void add_harmful_write(const Run& run, const CauseIndex& index, const Violation& violation, Cause& cause) {
  if (is_liveness(violation.check)) return;
  for (const Violation& harm : run.violations) {
    if (harm.check != Check::stale_write && harm.check != Check::lost_update) continue;
    const Fact& write = run.trace.facts()[harm.fact];
    const Hold* hold = index.hold(write.acquisition);
    if (write.kind != FactKind::store_written || write.at < violation.at || hold == nullptr ||
        hold->asked > violation.at ||
        !std::is_permutation(harm.clients.begin(), harm.clients.end(), violation.clients.begin(),
                             violation.clients.end()))
      continue;
    if (std::none_of(cause.evidence.begin(), cause.evidence.end(), [&write](const Evidence& one) {
          return one.fault == 0 && (one.at == write.at || one.until == write.at);
        }))
      cause.evidence.push_back({.pattern = harm.check == Check::stale_write
                                               ? "{whom} accepted {who}'s stale write at {at}"
                                               : "{who}'s write at {at} lost an update",
                                .who = write.peer,
                                .whom = write.process,
                                .at = write.at,
                                .kind = Evidence::Kind::context});
    return;
  }
}

/// The trace does not say why a holder stopped renewing.
void add_renewal_limit(const Scenario& scenario, const CauseIndex& index, const Violation& violation, Cause& cause) {
  const auto expiry = std::find_if(cause.evidence.begin(), cause.evidence.end(),
                                   [](const Evidence& one) { return one.kind == Evidence::Kind::expiry && one.who; });
  if (expiry == cause.evidence.end() || continues_clause(*expiry)) return;
  const Hold* hold = index.last_grant(expiry->who, violation.resource, expiry->at);
  const auto client = std::find_if(scenario.clients.begin(), scenario.clients.end(),
                                   [&](const ClientSpec& one) { return one.name == index.trace.name_of(expiry->who); });
  const auto& renewal =
      (client == scenario.clients.end() ? scenario.algorithm : scenario.algorithm_of(*client)).extension;
  if (hold == nullptr || !renewal || hold->extended.empty() || renewal->limit != std::ssize(hold->extended) ||
      hold->extended.back() > expiry->at)
    return;
  cause.evidence.insert(
      expiry,
      {.pattern = "{who} had reached its renewal limit of {count}", .who = hold->client, .count = renewal->limit});
}

/// A clock that the scenario sets wrong from the start is no fault that could be removed, so it stays as an event.
void remove_traced_faults(const Scenario& scenario, const CauseIndex& index, const SufficientFaults& found,
                          Cause& cause) {
  for (Evidence& one : cause.evidence) {
    if (one.fault <= index.faults().size()) continue;
    const bool has_fault = std::any_of(found.all.begin(), found.all.end(), [&](const FaultOccurrence& fault) {
      return is_clock_fault(scenario.faults[fault.fault].kind) && has_process(fault, one.who);
    });
    const bool has_offset = std::any_of(index.story.clock_offsets.begin(), index.story.clock_offsets.end(),
                                        [&one](const ClockOffset& offset) { return offset.process == one.who; });
    if (has_fault && !has_offset) continue;
    one.fault = 0;
    one.kind = Evidence::Kind::clock;
  }
  std::erase_if(cause.evidence, [](const Evidence& one) { return one.fault != 0; });
}

/// Faults that the trace connects with the violation go before the events. Others, which may only decide who holds
/// the lock and when, go after them.
void add_tested_faults(const Scenario& scenario, const CauseIndex& index, const Violation& violation,
                       const Cause& traced, const std::vector<FaultOccurrence>& faults, Cause& cause) {
  const Hold* hold =
      violation.clients.empty() ? nullptr : index.last_attempt(violation.clients[0], violation.resource, violation.at);
  const std::ptrdiff_t further = std::ssize(traced.evidence) + 1;
  std::multimap<std::ptrdiff_t, Evidence> ranked;
  for (const FaultOccurrence& fault : faults) {
    const FaultSpec& spec = scenario.faults[fault.fault];
    Evidence evidence = fault_evidence(index, spec, fault);
    evidence.fault = ranked.size() + 1;
    const auto named = std::find_if(traced.evidence.begin(), traced.evidence.end(),
                                    [&](const Evidence& one) { return refers_to(index, one, fault, spec.kind); });
    const bool hits_client = hold != nullptr && evidence.until >= hold->asked &&
                             (has_process(fault, hold->client) || evidence.who == hold->client);
    ranked.emplace(named != traced.evidence.end() || hits_client ? named - traced.evidence.begin() : further, evidence);
  }
  std::ptrdiff_t leading = 0;
  for (auto& [rank, evidence] : ranked) {
    const bool leads = rank < further || ranked.begin()->first == further;
    if (!leads) evidence.kind = Evidence::Kind::further_fault;
    cause.evidence.insert(leads ? cause.evidence.begin() + leading++ : cause.evidence.end(), evidence);
  }
}

/// A further pause, which the violation does not need, may have outlasted the named one.
void add_late_resume(const CauseIndex& index, Cause& cause) {
  const Evidence& first = cause.evidence.front();
  if (!first.occurrence || first.group.size() != 1) return;
  const ProcessId who = first.group.front();
  const Condition* pause = index.condition(who, Condition::Trouble::stopped, {first.at, first.at});
  if (pause == nullptr || pause->lasts || index.is_down(who, pause->span.end) ||
      std::any_of(cause.evidence.begin(), cause.evidence.end(), [&](const Evidence& one) {
        return one.occurrence && one.group == first.group && one.until >= pause->span.end;
      }))
    return;
  cause.evidence.insert(std::find_if(cause.evidence.begin(), cause.evidence.end(),
                                     [](const Evidence& one) { return one.kind == Evidence::Kind::further_fault; }),
                        {.pattern = "{who} resumed only at {at}, after another fault",
                         .who = who,
                         .at = pause->span.end,
                         .event = FactKind::resumed});
}

/// `index` and `violation` are those of the run with only `faults`.
Mechanism mechanism_of(const Scenario& scenario, const CauseIndex& index, const Violation& violation,
                       const std::vector<FaultOccurrence>& faults, Mechanism inferred) {
  if (faults.empty() || lua_source_of(scenario.algorithm) == nullptr) return inferred;
  std::vector<ProcessId> wrong_clocks;
  for (const FaultOccurrence& fault : faults)
    if (is_clock_fault(scenario.faults[fault.fault].kind))
      wrong_clocks.insert(wrong_clocks.end(), fault.processes.begin(), fault.processes.end());
  return script_mechanism(index, violation, wrong_clocks, inferred);
}

}  // namespace
}  // namespace exports

Cause tested_cause_of(const Scenario& scenario, const Run& run, const Violation& violation, std::uint64_t events_max) {
  return tested_cause_of(scenario, run, exports::Story(run.trace, run.history), violation, events_max);
}

Cause tested_cause_of(const Scenario& scenario, const Run& run, const exports::Story& story, const Violation& violation,
                      std::uint64_t events_max) {
  const exports::CauseIndex index(run.trace, story);
  const Cause traced = exports::traced_cause(index, violation);
  Cause cause = traced;
  // The trace does not say whether a store checks the tokens that it gets.
  std::erase_if(cause.evidence, [&](const Evidence& one) {
    return one.kind == Evidence::Kind::unfenced_read &&
           std::none_of(scenario.stores.begin(), scenario.stores.end(), [&](const StoreSpec& store) {
             return store.checks_fencing_token && store.name == run.trace.name_of(one.group.at(0));
           });
  });
  add_node_timeout(scenario, index, violation.resource, cause);
  exports::add_renewal_limit(scenario, index, violation, cause);
  exports::add_harmful_write(run, index, violation, cause);
  if (!run.trace.is_repeatable() || run.counters.events == 0) return cause;

  const exports::SufficientFaults found = sufficient_faults(scenario, run, index, violation, traced, events_max);
  cause.fault_test = found.test;
  if (found.test != FaultTest::minimal && found.test != FaultTest::sufficient) return cause;
  if (found.run) {
    cause.begin_shift = found.violation.at - violation.at;
    if (is_liveness(violation.check)) cause.wait_shift = found.violation.lasted - violation.lasted;
    const exports::Story reduced_story(found.run->trace, found.run->history);
    const exports::CauseIndex reduced(found.run->trace, reduced_story);
    cause.mechanism = exports::mechanism_of(scenario, reduced, found.violation, found.faults,
                                            exports::traced_cause(reduced, found.violation).mechanism);
  } else {
    cause.mechanism = exports::mechanism_of(scenario, index, violation, found.faults, traced.mechanism);
  }
  // The events of a wait were chosen to show its mechanism.
  if (violation.check == Check::stuck_lock && cause.mechanism != traced.mechanism) {
    cause.evidence = {exports::failed_attempts_of(violation)};
    add_longest_key(index, violation, cause);
  }
  exports::remove_traced_faults(scenario, index, found, cause);
  SIM_ASSERT(!cause.evidence.empty() && !continues_clause(cause.evidence.front()), "a cause has events of its own");
  exports::add_tested_faults(scenario, index, violation, traced, found.faults, cause);
  exports::add_late_resume(index, cause);
  return cause;
}

Failure with_tested_cause(const Scenario& scenario, const Run& run, Failure failure) {
  const Cause cause = tested_cause_of(scenario, run, run.violations.at(failure.violation));
  failure.mechanism = cause.mechanism;
  failure.cause = describe(run.trace, cause);
  failure.brief_cause = is_one_pause(cause)
                            ? describe_briefly(run.trace, cause)
                            : paragraph_of(steps_of(run.trace, exports::Story(run.trace, run.history), run.violations,
                                                    run.violations[failure.violation], cause));
  return failure;
}

}  // namespace lockstep
