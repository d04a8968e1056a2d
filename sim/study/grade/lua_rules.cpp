#include "sim/study/grade/lua_rules.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "algorithms/registry.hpp"
#include "algorithms/user/user_locks.hpp"
#include "sim/analysis/programs.hpp"
#include "sim/check/words.hpp"
#include "sim/study/grade/plain_words.hpp"
#include "sim/trace/clock_history.hpp"

namespace lockstep::grading {
namespace {

/// Redis counts in whole milliseconds.
constexpr Duration redis_resolution = 1ms;
/// A lock may wait at random before it tries.
constexpr Duration handover_slack = 500ms;

/// The latest reading of the claim's clock at which a key that the client has written for this lock expires. Nothing:
/// there is none, or it never expires.
std::optional<Duration> key_expiry(const Fact& claim, std::size_t index, const Acquisition& own, const Run& run,
                                   const ClockHistory& clocks) {
  std::map<ProcessId, const Fact*> last_writes;
  const std::span<const std::size_t> keys = run.history.key_facts();
  for (auto at = std::lower_bound(keys.begin(), keys.end(), own.started.fact); at != keys.end() && *at < index; ++at)
    if (const Fact& fact = run.trace.facts()[*at];
        fact.resource == own.resource && fact.peer == own.client &&
        (fact.kind == FactKind::key_set || fact.kind == FactKind::key_retimed))
      last_writes[fact.process] = &fact;
  std::optional<Duration> latest;
  for (const auto& [server, write] : last_writes) {
    if (write->value == no_deadline) return std::nullopt;
    const Duration ttl = Duration(write->value) - clocks.read(server, ClockKind::wall, write->at);
    latest = std::max({latest.value_or(Duration::min()), clocks.read(own.client, claim.clock, write->at) + ttl,
                       clocks.read(own.client, claim.clock, write->at + ttl)});
  }
  return latest;
}

/// Up to three clients that take the lock in turn, each for `hold`; only the first has a start so far.
std::vector<ClientSpec> relay_of(const Scenario& scenario, const Run& run, const std::string& lock, Duration hold) {
  constexpr std::size_t runners = 3;
  std::vector<ClientSpec> relay;
  for (const ClientSpec& client : scenario.clients) {
    const std::span<const Acquisition> all = run.history.acquisitions();
    if (relay.size() == runners || std::none_of(all.begin(), all.end(), [&](const Acquisition& one) {
          return run.trace.name_of(one.client) == client.name && run.trace.name_of(one.resource) == lock;
        }))
      continue;
    ClientSpec& runner = relay.emplace_back(client);
    runner.starts = {};
    runner.starts_by = StartsBy::true_time;
    runner.clock = {};
    runner.does = {{.kind = StepKind::acquire, .name = lock},
                   {.kind = StepKind::work, .duration = Distribution::constant(hold)},
                   {.kind = StepKind::release, .name = lock}};
  }
  return relay;
}

std::optional<Objection> slow_handover(const Exercise& exercise, Scenario probe, const std::vector<ClientSpec>& relay) {
  probe.clients.clear();
  Duration start{0}, usual_wait{0};
  for (const ClientSpec& runner : relay) {
    probe.clients.push_back(runner);
    probe.clients.back().starts = Distribution::constant(start);
    probe.duration = start + exercise.scenario.duration;
    const Run seen = run(probe, {.events_max = exercise.events_max});
    if (seen.history.acquisitions().empty()) break;
    const Acquisition& last = seen.history.acquisitions().back();
    const Duration wait = last.wait_ended.at - last.started.at;
    if (probe.clients.size() == 1) {
      usual_wait = wait;
    } else if (!last.granted || wait > usual_wait + handover_slack) {
      const std::string missed =
          fmt::format("a release does not free the lock: {} asks just after {} has released it, and {}", runner.name,
                      probe.clients.end()[-2].name, last.granted ? "has to wait " + about(wait) : "does not get it");
      return Objection{"release", missed, missed, std::move(probe), false};
    }
    if (!last.released) break;
    start = std::chrono::ceil<std::chrono::milliseconds>(last.released.at.since_zero()) + 10ms;
  }
  return std::nullopt;
}

}  // namespace

bool has_lua_lock(const Scenario& scenario) { return lua_source_of(scenario.algorithm) != nullptr; }

std::optional<Objection> overstated_validity(const Scenario& scenario, const Run& run) {
  if (!has_lua_lock(scenario) || find_algorithm(scenario.algorithm.name)->service != "redis") return std::nullopt;
  const ClockHistory clocks(run.trace);
  for (const LockFact& event : run.history.lock_facts()) {
    const Fact& claim = run.trace.facts()[event.fact];
    if (claim.kind != FactKind::granted && claim.kind != FactKind::extended) continue;
    const Acquisition& own = run.history.acquisitions()[event.acquisition];
    const std::optional<Duration> expiry = key_expiry(claim, event.fact, own, run, clocks);
    if (!expiry || Duration(claim.value) <= *expiry + redis_resolution ||
        Duration(claim.value) <= clocks.read(own.client, claim.clock, claim.at))
      continue;
    const std::string missed =
        fmt::format("the lease that {} {} claims to be valid {}", run.trace.name_of(own.client),
                    claim.kind == FactKind::granted ? "gets" : "renews",
                    claim.value == never_ends
                        ? "for ever, although its key expires"
                        : fmt::format("for {} after its key has expired", about(Duration(claim.value) - *expiry)));
    return Objection{"validity", fmt::format("valid_until is too late at {}: {}", words_of(claim.at), missed), missed,
                     scenario};
  }
  return std::nullopt;
}

std::optional<Objection> lingering_lock(const Exercise& exercise, const Scenario& scenario) {
  if (!has_lua_lock(scenario) || scenario.jobs) return std::nullopt;
  Scenario probe = scenario;
  probe.faults.clear();
  probe.choices.clear();
  const Run calm = run(probe, {.events_max = exercise.events_max});
  if (calm.history.beliefs().empty()) return std::nullopt;
  const Holding& first = calm.history.beliefs().front();
  const std::string lock(calm.trace.name_of(first.resource));
  probe.arrivals.clear();
  // The short hold shows a release that leaves the key to its TTL, the real one a release that fails after a renewal.
  for (const Duration hold : {Duration(100ms), std::min(first.end - first.begin, scenario.duration / 2)})
    if (std::optional<Objection> found = slow_handover(exercise, probe, relay_of(scenario, calm, lock, hold)))
      return found;
  return std::nullopt;
}

}  // namespace lockstep::grading
