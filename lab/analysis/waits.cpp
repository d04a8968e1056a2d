#include "lab/analysis/waits.hpp"

#include <algorithm>
#include <set>

#include "lab/analysis/failure.hpp"
#include "lab/analysis/programs.hpp"

namespace lockstep::analysis {
namespace {

/// A lock has to recover from a dead client by itself, and from a fault that is over at once.
bool excuses_waiting(const FaultSpec& fault, const Scenario& scenario) {
  const bool kills =
      fault.kind == FaultKind::crash || fault.kind == FaultKind::power_loss || fault.kind == FaultKind::shutdown;
  if (kills)
    return std::none_of(scenario.clients.begin(), scenario.clients.end(),
                        [&fault](const ClientSpec& client) { return client.name == fault.processes.front(); });
  return fault.kind != FaultKind::restart && fault.kind != FaultKind::step_clock && fault.kind != FaultKind::cancel;
}

/// A paused or partitioned client that waits by itself blocks nobody.
bool only_victims_wait(const Violation& violation, const Scenario& scenario, const Trace& trace) {
  if (violation.check == Check::never_ran) return false;
  const auto end = violation.check == Check::starvation ? violation.clients.begin() + 1 : violation.clients.end();
  return std::all_of(violation.clients.begin(), end, [&](ProcessId client) {
    std::set<std::string_view> tasks;
    for (const ProcessId task : trace.with_all_tasks({client})) tasks.insert(trace.name_of(task));
    const auto is_its_process = [&tasks](const std::vector<std::string>& names) {
      return !names.empty() &&
             std::all_of(names.begin(), names.end(), [&](auto& name) { return tasks.contains(name); });
    };
    return std::any_of(scenario.faults.begin(), scenario.faults.end(), [&](const FaultSpec& fault) {
      return (fault.kind != FaultKind::cancel && is_its_process(fault.processes)) ||
             std::any_of(fault.groups.begin(), fault.groups.end(), is_its_process);
    });
  });
}

/// Nobody has released the lock during the wait, and its holder at the end of the wait is within its planned time.
bool is_standby(const Violation& violation, const Scenario& scenario, const Run& run) {
  if (violation.check != Check::starvation) return false;
  const TrueTime end = violation.at + violation.lasted;
  bool has_holder = false;
  for (const Holding& hold : run.history.beliefs()) {
    if (hold.resource != violation.resource || hold.end < violation.at || hold.begin > end) continue;
    if (hold.end < end && run.history.acquisitions()[hold.acquisition].why_ended == BeliefEnd::released) return false;
    has_holder |=
        hold.end >= end && hold.client != violation.clients.front() &&
        end - hold.begin <= planned_hold(scenario, run.trace.name_of(hold.client), run.trace.name_of(hold.resource));
  }
  return has_holder;
}

/// Whether the refusal that ends the wait answers a request from before `at`, and so says nothing of the time after.
bool is_in_flight_at(TrueTime at, const Violation& violation, const Run& run) {
  const std::span<const Fact> facts = run.trace.facts();
  const Fact& refusal = facts[violation.fact];
  for (std::size_t i = violation.fact; i > 0 && facts[i].at > at + 1s; --i)
    if (facts[i].kind == FactKind::message_sent && facts[i].process == refusal.process &&
        facts[i].resource == refusal.resource)
      return false;
  return true;
}

}  // namespace

bool is_wait(Check check) { return is_liveness(check) && check != Check::deadlock; }

Duration delay_of_links(const FaultSpec& fault, const NetworkSpec& network) {
  Duration slowest = 1us;
  const auto note = [&slowest](const Distribution& delay) {
    const bool is_uniform = delay.kind() == Distribution::Family::uniform;
    slowest = std::max(slowest, is_uniform ? delay.base() + Duration(delay.width() - 1) : delay.expected());
  };
  const auto is_end = [&fault](const std::string& host) {
    return fault.groups.empty() || std::any_of(fault.groups.begin(), fault.groups.end(), [&host](const auto& group) {
             return std::find(group.begin(), group.end(), host) != group.end();
           });
  };
  note(network.one_way_delay);
  for (const SiteSpec& site : network.sites) note(site.one_way_delay);
  for (const BetweenSitesSpec& link : network.between_sites) note(link.one_way_delay);
  for (const LinkSpec& link : network.links)
    if (link.one_way_delay && is_end(link.a) && is_end(link.b)) note(*link.one_way_delay);
  return slowest;
}

WaitVerdict judge_wait(const Violation& violation, const Scenario& scenario, const Run& run,
                       bool (*may_excuse)(const FaultSpec&)) {
  using Kind = WaitVerdict::Kind;
  if (!is_wait(violation.check)) return {};
  if (is_standby(violation, scenario, run)) return {Kind::standby};
  const Duration bound = violation.check == Check::starvation ? scenario.bounds.starvation : scenario.bounds.stuck_lock;
  const TrueTime wait_end = violation.at + violation.lasted;
  const FactKind ending = run.trace.facts()[violation.fact].kind;
  const auto end_of = [&](std::size_t i) {
    const FaultSpec& fault = scenario.faults[i];
    const TrueTime end = fault.lasts ? run.fault_begins[i] + fault.lasts->base() : run.trace.end();
    if (fault.kind != FaultKind::slow_link) return end;
    return end + delay_of_links(fault, scenario.network) * static_cast<std::int64_t>(fault.factor);
  };
  WaitVerdict verdict;
  for (std::size_t i = 0; i < run.fault_begins.size(); ++i) {
    const FaultSpec& fault = scenario.faults[i];
    const TrueTime begin = run.fault_begins[i];
    if (!may_excuse(fault) || !excuses_waiting(fault, scenario) || begin > wait_end) continue;
    const TrueTime end = end_of(i);
    TrueTime since = violation.at;  // from when no earlier fault excuses the wait
    for (std::size_t j = 0; j < run.fault_begins.size(); ++j)
      if (j != i && may_excuse(scenario.faults[j]) && excuses_waiting(scenario.faults[j], scenario) &&
          run.fault_begins[j] <= begin && run.fault_begins[j] - violation.at <= bound)
        since = std::max(since, end_of(j));
    if (violation.check == Check::never_ran) {
      if (violation.at > end || violation.which == ViolationCase::unfinished) continue;
    } else if (wait_end - end > bound || begin - since > bound) {
      continue;
    } else if (wait_end > end && ending == FactKind::ended) {
      verdict = {Kind::undecided, std::max(verdict.length_needed, end.since_zero() + bound + 1s)};
      continue;
    } else if (ending == FactKind::refused && !is_in_flight_at(end, violation, run)) {
      continue;
    }
    return {only_victims_wait(violation, scenario, run.trace) ? Kind::only_victims : Kind::ends_with_fault};
  }
  return verdict;
}

}  // namespace lockstep::analysis
