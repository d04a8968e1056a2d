#include "extras/confirm/real_verdict.hpp"

#include <algorithm>
#include <boost/algorithm/string/erase.hpp>
#include <map>

#include "extras/confirm/program_events.hpp"
#include "extras/confirm/recipes.hpp"
#include "sim/trace/wire_operations.hpp"

namespace lockstep::confirm {
namespace {

/// A validity time is known to within a line's way through a pipe.
constexpr Duration lease_precision = 25ms;

bool is_step(const Fact& fact) { return fact.kind == FactKind::acquire_started || is_store_access(fact); }

/// The checks order grants by when the server made its record, however late the client hears of it. Where records are
/// not watched, that is when the last reply about the lock left. The facts keep their places.
Trace with_grants_at_servers(const Run& run) {
  std::map<std::size_t, AcquisitionId> granting;
  for (const Acquisition& one : run.history.acquisitions())
    for (std::size_t i = one.granted.fact; one.granted && i > one.started.fact; --i) {
      const Fact& fact = run.trace.facts()[i];
      if (fact.kind != FactKind::message_sent || fact.operation != wire::op::lock_reply || fact.peer != one.client ||
          fact.resource != one.resource)
        continue;
      granting[i] = one.id;
      break;
    }
  Trace trace = run.trace;
  trace.rewrite([&granting, index = std::size_t{0}](Fact& fact) mutable {
    if (const auto found = granting.find(index++); found != granting.end()) {
      fact.kind = FactKind::key_set;
      fact.acquisition = found->second;
    }
  });
  return trace;
}

}  // namespace

Duration length_of(const Run& run) {
  TrueTime last;
  for (const Fact& fact : run.trace.facts())
    if (is_recorded_alike(run.trace, fact)) last = fact.at;
  for (const Violation& violation : run.violations) {
    if (violation.check == Check::stuck_lock) last = std::max(last, violation.at + run.bounds.stuck_lock);
    if (violation.check == Check::starvation) last = std::max(last, violation.at + run.bounds.starvation);
  }
  return last.since_zero();
}

void check_real_run(Run& real, const Scenario& scenario, const Run& simulated, const CheckSet& unobserved) {
  constexpr auto lease_overlap = static_cast<std::size_t>(Check::lease_overlap);
  real.history = History(real.trace);
  real.violations = check_all(runs_on_redis(scenario) ? real.trace : with_grants_at_servers(real), real.bounds);
  const bool expects_overlap = violated_checks(simulated)[lease_overlap];
  std::erase_if(real.violations, [&](const Violation& one) {
    return unobserved[static_cast<std::size_t>(one.check)] ||
           (one.check == Check::lease_overlap && !expects_overlap && one.lasted < lease_precision);
  });
  if (unobserved[lease_overlap])  // then nobody knows that
    for (Violation& one : real.violations)
      boost::erase_first(one.text, "; neither lease had expired on its owner's clock");
}

bool is_observable(analysis::Obligation obligation) {
  using enum analysis::Obligation;
  return obligation == ownership || obligation == expiry || obligation == release;
}

std::optional<analysis::Breach> observable_breach(analysis::Contract contract, const Scenario& scenario,
                                                  const Run& run) {
  if (contract.key != analysis::Contract::Key::on_each_node) return std::nullopt;
  // Where only the keys of locks are watched, their events have the names of the locks.
  if (!run.trace.observed().server_state) contract.key_name = contract.lock_name;
  analysis::ObligationSet waived;
  for (std::size_t i = 0; i < waived.size(); ++i) waived[i] = !is_observable(static_cast<analysis::Obligation>(i));
  return analysis::first_breach(contract, scenario, run, waived);
}

bool is_over(const Run& real, const Run& simulated, const CheckSet& unobserved) {
  const CheckSet expected = violated_checks(simulated) & ~unobserved;
  if (expected.any() && (expected & ~violated_checks(real)).none()) return true;
  const History& history = real.history;
  const auto is_open = [&history](const Acquisition& one) {
    return one.phase_after(history.end().fact) != Phase::outside;
  };
  return std::none_of(history.acquisitions().begin(), history.acquisitions().end(), is_open) &&
         count_facts(real.trace, is_step) >= count_facts(simulated.trace, is_step) &&
         real.trace.end().since_zero() >= length_of(real) + quiet_time;
}

}  // namespace lockstep::confirm
