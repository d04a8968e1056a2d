// From a run to findings, and from a finding to a counterexample that people read.
#include <algorithm>

#include "sim/kernel/defect.hpp"
#include "sim/story/format/user_lock.hpp"
#include "sim/study/counterexample/shrink.hpp"
#include "sim/study/explore/explore.hpp"

namespace lockstep::explore {
namespace {

TrueTime begin_of(const FaultSpec& fault, const Trace& trace) {
  if (!fault.when) return fault.at ? TrueTime(fault.at->base()) : TrueTime::max();
  const TriggerSpec& when = *fault.when;
  std::uint64_t seen = 0;
  for (const Fact& fact : trace.facts())
    if (fact.kind == when.fact && fact.process &&
        (when.operation == no_operation || fact.operation == when.operation) &&
        trace.name_of(fact.process) == when.process &&
        (when.resource.empty() || (fact.resource && trace.name_of(fact.resource) == when.resource)) &&
        ++seen == when.nth)
      return fact.at + fault.after.base();
  return TrueTime::max();
}

/// A lock has to recover from a dead client by itself, and from a fault that is over at once.
bool excuses_waiting(const FaultSpec& fault, const Scenario& scenario) {
  const bool kills =
      fault.kind == FaultKind::crash || fault.kind == FaultKind::power_loss || fault.kind == FaultKind::shutdown;
  if (kills)
    return std::none_of(scenario.clients.begin(), scenario.clients.end(),
                        [&fault](const ClientSpec& client) { return client.name == fault.processes.front(); });
  return fault.kind != FaultKind::restart && fault.kind != FaultKind::step_clock;
}

/// Whether the wait is over within its bound after the end of an injected fault.
bool only_blocks(const Violation& violation, const Scenario& scenario, const Trace& trace) {
  if (violation.check != Check::stuck_lock && violation.check != Check::starvation &&
      violation.check != Check::never_ran)
    return false;
  return std::any_of(scenario.faults.begin(), scenario.faults.end(), [&](const FaultSpec& fault) {
    if (!is_injected(fault) || !excuses_waiting(fault, scenario)) return false;
    const TrueTime begin = begin_of(fault, trace);
    if (begin > violation.at + violation.lasted) return false;
    TrueTime end = fault.lasts ? begin + fault.lasts->base() : trace.end();
    if (fault.kind == FaultKind::slow_link)
      end = end + scenario.network.one_way_delay.expected() * static_cast<std::int64_t>(fault.factor);
    if (violation.check == Check::never_ran) return violation.at <= end && violation.which != ViolationCase::unfinished;
    const Duration bound =
        violation.check == Check::stuck_lock ? scenario.bounds.stuck_lock : scenario.bounds.starvation;
    return violation.at + violation.lasted - end <= bound && begin - violation.at <= bound;
  });
}

/// A paused or partitioned client that waits by itself blocks nobody.
bool only_victims_wait(const Violation& violation, const Scenario& scenario, const Trace& trace) {
  if (violation.check == Check::never_ran) return false;
  const auto end = violation.check == Check::starvation ? violation.clients.begin() + 1 : violation.clients.end();
  return std::all_of(violation.clients.begin(), end, [&](ProcessId client) {
    const std::vector<std::string> alone = {std::string(trace.name_of(client))};
    return std::any_of(scenario.faults.begin(), scenario.faults.end(), [&alone](const FaultSpec& fault) {
      return fault.processes == alone ||
             std::find(fault.groups.begin(), fault.groups.end(), alone) != fault.groups.end();
    });
  });
}

/// The same finding in a run of this scenario.
std::optional<Failure> reproduce(const Finding& finding, const Scenario& scenario, const CheckSet& checks) {
  const DefectsThrow defects_throw;
  try {
    for (const Finding& again : findings_in(scenario, run(scenario), checks))
      if (again.failure.check == finding.failure.check && again.failure.mechanism == finding.failure.mechanism &&
          again.only_blocks == finding.only_blocks && (finding.failure.checks & ~again.failure.checks).none())
        return again.failure;
  } catch (const std::exception&) {
    return std::nullopt;  // a variant without a verdict replaces nothing
  }
  return std::nullopt;
}

}  // namespace

std::vector<Finding> findings_in(const Scenario& scenario, const Run& run, const CheckSet& checks) {
  const auto is_wanted = [&checks](const Violation& one) {
    return checks.none() || checks[static_cast<std::size_t>(one.check)];
  };
  std::vector<Finding> findings;
  if (std::none_of(run.violations.begin(), run.violations.end(), is_wanted)) return findings;
  for (Failure& failure : failures_in(run)) {
    if (checks.any() && (failure.checks & checks).none()) continue;
    const Violation& violation = run.violations[failure.violation];
    const bool blocks = only_blocks(violation, scenario, run.trace);
    if (blocks && only_victims_wait(violation, scenario, run.trace)) continue;
    findings.push_back({.failure = std::move(failure), .only_blocks = blocks && checks.none(), .scenario = scenario});
  }
  return findings;
}

void finish(Result& result, const Scenario& scenario, const Options& options) {
  for (Finding& finding : result.findings) {
    const auto allows = [&](const Scenario& candidate) {
      const auto is_allowed = [&](const FaultSpec& fault) { return is_on_menu(fault, options.menu, scenario.network); };
      const auto [own, injected] = std::mismatch(scenario.faults.begin(), scenario.faults.end(),
                                                 candidate.faults.begin(), candidate.faults.end());
      return own == scenario.faults.end() && std::all_of(injected, candidate.faults.end(), is_allowed) &&
             std::mismatch(scenario.choices.begin(), scenario.choices.end(), candidate.choices.begin(),
                           candidate.choices.end())
                     .first == scenario.choices.end() &&
             reproduce(finding, candidate, options.checks);
    };
    Scenario small = finding.scenario;
    small.duration = std::min(small.duration, scenario.duration);
    if (!allows(small)) small.duration = finding.scenario.duration;
    if (finding.size.front() > 0)
      small = shrink(small, finding.failure, {.faults_only = true, .allows = allows}).scenario;
    finding.failure = reproduce(finding, small, options.checks).value_or(finding.failure);
    finding.size.front() = static_cast<std::int64_t>(small.faults.size() - scenario.faults.size() +
                                                     small.choices.size() - scenario.choices.size());
    finding.scenario = with_expectations(std::move(small));
    finding.scenario.title = "Counterexample for " + title_of_lock(scenario.algorithm) + ": " +
                             std::string(title_of(finding.failure.check, finding.failure.mechanism));
    finding.scenario.question.clear();
    finding.scenario.source.clear();
  }
  result.sort();
}

}  // namespace lockstep::explore
