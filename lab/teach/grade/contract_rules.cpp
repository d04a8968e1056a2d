#include "lab/teach/grade/contract_rules.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "algorithms/user/user_locks.hpp"
#include "lab/analysis/contract/judge.hpp"

namespace lockstep::grading {

bool has_lua_lock(const Scenario& scenario) { return lua_source_of(scenario.algorithm) != nullptr; }

analysis::ObligationSet obligations_of(const Exercise& exercise) {
  using enum analysis::Obligation;
  const auto forbids = [&exercise](Check check) {
    return std::count(exercise.goal.never.begin(), exercise.goal.never.end(), check) > 0;
  };
  const bool excludes = forbids(Check::lease_overlap) || forbids(Check::mutual_exclusion);
  const std::pair<analysis::Obligation, bool> asked[] = {{ownership, forbids(Check::foreign_release)},
                                                         {grant, excludes},
                                                         {validity, true},
                                                         {renewal, excludes},
                                                         {release, true},
                                                         {fencing, forbids(Check::token_order)},
                                                         {exclusion, excludes}};
  analysis::ObligationSet set;
  for (const auto& [obligation, is_asked] : asked) set[static_cast<std::size_t>(obligation)] = is_asked;
  return set;
}

analysis::Contract contract_for(const Exercise& exercise, const Scenario& scenario) {
  if (!exercise.is_fix || !has_lua_lock(scenario)) return {};
  analysis::Contract contract = analysis::contract_of(scenario);
  // The exercise sets the terms, not the answer.
  contract.permits = 1;
  contract.shared = contract.may_be_endless = contract.needs_no_ttl = false;
  return contract;
}

std::optional<Objection> broken_obligation(const Exercise& exercise, const analysis::Contract& contract,
                                           const Scenario& scenario, const Run& run) {
  const std::optional<analysis::Breach> breach = first_breach(contract, scenario, run, ~obligations_of(exercise));
  if (!breach) return std::nullopt;
  const std::string line = breach->line == 0 ? "" : fmt::format(" (line {})", breach->line);
  const std::string rule(name_of(breach->obligation));
  return Objection{.rule = rule,
                   .reason = fmt::format("it breaks the obligation {}: {}{}", rule, breach->what, line),
                   .missed = describe_briefly(*breach, contract, scenario, run) + line,
                   .shown_by = scenario,
                   .fact = breach->fact};
}

}  // namespace lockstep::grading
