// The violations of a run, grouped by root cause.
#pragma once

#include <bitset>
#include <string>
#include <vector>

#include "lab/analysis/cause/cause.hpp"
#include "lab/scenario/run.hpp"
#include "sim/check/conclusion.hpp"

namespace lockstep {

/// Indexed by Check.
using CheckSet = std::bitset<check_slots>;

/// A root cause with its consequences: a pause past expiry that also loses an update is one failure.
struct Failure {
  Check check{};  ///< with `mechanism`, identifies the failure
  Mechanism mechanism{};
  CheckSet checks;            ///< `check` and its consequences
  std::size_t violation = 0;  ///< index into Run::violations of the first violation of `check`
  std::string cause{};  ///< without a final full stop. Searches compare many failures, so only with_cause() words it
  Cause steps{};        ///< the same, for a list
};

/// The account of a run, with what it is derived from. Needs: the run outlives it.
struct RunAccount {
  explicit RunAccount(const Run& run)
      : story(run.trace, run.history), account(run.trace, run.history, story, run.violations, run.bounds) {}

  const exports::Story story;
  const account::Account account;
};

/// Each (check, mechanism) once, worst first: data corruption, then other safety violations, then liveness.
std::vector<Failure> failures_in(const Run& run);
/// The same of some of its violations, given by index in ascending order.
std::vector<Failure> failures_in(const Run& run, std::span<const std::size_t> violations);

/// With its `cause_of`. Needs: it is one of `failures_in(run)`.
Failure with_cause(const Run& run, Failure failure);

CheckSet violated_checks(const Run& run);
std::vector<Check> listed_checks(const CheckSet& checks);
std::vector<std::string> check_names(const CheckSet& checks);
/// "two holders, lost update"
std::string check_titles(const CheckSet& checks, Mechanism mechanism = Mechanism::unknown);
bool corrupts_data(const CheckSet& checks);

/// Runs the scenario, replaces its expectations by the checks that it violates, and drops lesson, exercise and answer.
/// Errors: TooMuchWork.
Scenario with_expectations(Scenario scenario);
/// For a caller that knows those checks.
Scenario with_expectations(Scenario scenario, const CheckSet& violated);

}  // namespace lockstep
