#include "sim/analysis/contract/breach_cause.hpp"

#include <set>

#include "algorithms/user/user_locks.hpp"
#include "sim/analysis/contract/judge.hpp"
#include "sim/analysis/failure.hpp"

namespace lockstep::analysis {

std::optional<Cause> cause_by_breach(Cause cause, const Breach& breach, const Run& run) {
  // These breaches are the violation itself, or a clock step, whose part has been tested.
  if (breach.obligation == Obligation::no_crash || breach.obligation == Obligation::fencing ||
      run.trace.facts()[breach.fact].kind == FactKind::wall_clock_set)
    return std::nullopt;
  const std::vector<Failure> failures = failures_in(run);
  if (failures.empty() || is_liveness(failures.front().check) || !is_damage_of(breach, failures.front(), run))
    return std::nullopt;
  std::set<std::size_t> named = {0};
  std::erase_if(cause.evidence, [&](const Evidence& one) {
    const bool stands_alone = one.pattern.starts_with('{');
    return !stands_alone || !named.insert(one.fault).second;
  });
  cause.evidence.push_back({.pattern = "{detail}", .detail = breach.what});
  return cause;
}

Cause with_breach_of_script(const Cause& cause, const Scenario& scenario, const Run& run) {
  if (run.is_real || lua_source_of(scenario.algorithm) == nullptr) return cause;
  const std::optional<Breach> breach = first_breach(contract_of(scenario), scenario, run);
  return breach ? cause_by_breach(cause, *breach, run).value_or(cause) : cause;
}

}  // namespace lockstep::analysis
