#include "sim/study/explore/real_library.hpp"

#include <algorithm>
#include <set>

#include "algorithms/command/requests.hpp"
#include "algorithms/user/user_locks.hpp"

namespace lockstep::explore {
namespace {

bool locks_several_nodes(Scenario scenario) {
  scenario.faults.clear();
  const Run done = run(scenario);
  std::set<ProcessId> asked;
  for (const Fact& fact : done.trace.facts()) {
    if (fact.kind == FactKind::release_started) break;
    if (is_lock_request(fact) && done.trace.role_of(fact.peer) == Role::node) asked.insert(fact.peer);
  }
  return asked.size() > 1;
}

}  // namespace

Run run_long_critical_section(const Scenario& scenario, Duration ttl) {
  Scenario probe = scenario;
  probe.faults.clear();
  probe.duration = 2 * ttl + 1s;
  probe.arrivals.clear();
  for (ClientSpec& client : probe.clients) client.starts = Distribution::constant(probe.duration);
  probe.clients.front().starts = {};
  probe.clients.front().does = {{.kind = StepKind::acquire, .name = "probe"},
                                {.kind = StepKind::work, .duration = Distribution::constant(probe.duration)}};
  return run(probe);
}

std::optional<RealLibrary> observe_real_library(const Scenario& scenario) {
  if (scenario.algorithm.name != command_algorithm) return std::nullopt;
  RealLibrary library{.needs_majority = locks_several_nodes(scenario)};
  if (scenario.clients.empty() || scenario.jobs) return library;
  const Duration ttl = std::min<Duration>(scenario.algorithm.ttl, 1h);
  const Run done = run_long_critical_section(scenario, ttl);
  if (done.history.beliefs().empty()) return library;
  const Acquisition& hold = done.history.acquisitions()[done.history.beliefs().front().acquisition];
  library.has_endless_lease = hold.valid_to == TrueTime::max();
  for (const Fact& fact : done.trace.facts())
    if (const Duration held = fact.at - hold.granted.at;
        library.has_endless_lease && !library.renews_after && held >= ttl / 20 && held < ttl &&
        (fact.kind == FactKind::key_retimed || fact.kind == FactKind::key_set))
      library.renews_after = held;
  return library;
}

}  // namespace lockstep::explore
