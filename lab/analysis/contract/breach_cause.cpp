#include "lab/analysis/contract/breach_cause.hpp"

#include <fmt/format.h>

#include "algorithms/user/user_locks.hpp"
#include "lab/analysis/contract/judge.hpp"
#include "lab/analysis/contract/suite.hpp"
#include "lab/analysis/failure.hpp"

namespace lockstep::analysis {

bool has_led_to_failure(const Breach& breach, const Run& run) {
  // These breaches are the violation itself, or a clock step, whose part has been tested.
  if (breach.obligation == Obligation::no_crash || breach.obligation == Obligation::fencing ||
      run.trace.facts()[breach.fact].kind == FactKind::wall_clock_set)
    return false;
  const std::vector<Failure> failures = failures_in(run);
  return !failures.empty() && !is_liveness(failures.front().check) && is_damage_of(breach, failures.front(), run);
}

std::optional<Breach> breach_of_script(const Scenario& scenario, const Run& run) {
  if (!run.trace.observed().everything() || lua_source_of(scenario.algorithm) == nullptr) return std::nullopt;
  return first_breach(contract_of(scenario), scenario, run);
}

Verdict verdict_with_breach(const Scenario& scenario, const Run& run) {
  Verdict verdict = verdict_of(scenario, run);
  // An exercise is graded by its own obligations.
  const bool is_judged =
      scenario.is_counterexample || (lua_source_of(scenario.algorithm) != nullptr && scenario.exercise.empty());
  if (!verdict.passed() || !run.trace.observed().everything() || !is_judged) return verdict;
  if (const std::optional<Breach> breach = first_breach(contract_of(scenario), scenario, run)) {
    verdict.caveats.push_back(fmt::format("The lock breaks the obligation {}", name_of(breach->obligation)));
    verdict.conclusion =
        fmt::format("{}: {}. Other checks: {}", verdict.caveats.back(), breach->what, verdict.conclusion);
  }
  return verdict;
}

}  // namespace lockstep::analysis
