#include "lab/analysis/applicable_checks.hpp"

#include "algorithms/registry.hpp"

namespace lockstep {
namespace {

/// What the programs of a scenario do, taken together.
struct Usage {
  std::size_t lockers = 0;
  bool nests = false, reads = false, overwrites = false, subtracts = false, has_tokens = false;

  /// Returns whether there is an acquire among the steps.
  bool add(const std::vector<Step>& steps, int& held) {
    bool acquires = false;
    for (const Step& step : steps) {
      if (step.kind == StepKind::acquire) {
        acquires = true;
        nests |= held++ > 0;
      }
      if (step.kind == StepKind::release && held > 0) --held;
      reads |= step.kind == StepKind::read;
      overwrites |= step.kind == StepKind::write || (step.kind == StepKind::take && step.overwrite);
      subtracts |= step.kind == StepKind::take && !step.overwrite;
      acquires |= add(step.body, held);
    }
    return acquires;
  }
};

Usage usage_of(const Scenario& scenario) {
  Usage usage;
  for (std::size_t i = 0; i < scenario.clients.size(); ++i) {
    int held = 0;
    const bool is_worker = scenario.jobs && i >= scenario.jobs->first_worker;
    if (!usage.add(scenario.clients[i].does, held) && !is_worker) continue;
    const LockOptions& options = scenario.algorithm_of(scenario.clients[i]);
    const Algorithm* algorithm = find_algorithm(options.name);
    if (algorithm == nullptr || (algorithm->is_latch && usage.lockers > 0)) continue;  // a latch excludes nobody
    ++usage.lockers;
    usage.has_tokens |= options.fencing || algorithm->has_tokens;
  }
  if (scenario.jobs && scenario.jobs->writes != JobWrites::never) {
    usage.overwrites = true;
    usage.reads |= scenario.jobs->writes != JobWrites::at_the_end;
  }
  return usage;
}

}  // namespace

bool is_applicable(Check check, const Scenario& scenario) {
  if (is_user_check(check)) return true;
  const Usage usage = usage_of(scenario);
  switch (check) {
    case Check::stale_write:
      return usage.lockers > 1 && (usage.overwrites || usage.subtracts);
    case Check::lost_update:
      return scenario.clients.size() > 1 && usage.reads && usage.overwrites;
    case Check::oversold:
      return usage.subtracts;
    case Check::token_order:
      return usage.has_tokens;
    case Check::stuck_lock:
      return usage.lockers > 0 && scenario.duration > scenario.bounds.stuck_lock;
    case Check::starvation:
      return usage.lockers > 1 && scenario.duration > scenario.bounds.starvation;
    case Check::deadlock:
      return usage.nests;
    case Check::ran_twice:
    case Check::never_ran:
      return scenario.jobs.has_value();
    case Check::raft_safety:
      return false;
    default:
      return usage.lockers > 1;
  }
}

}  // namespace lockstep
