#include "sim/study/explore/real_library.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "algorithms/command/requests.hpp"
#include "algorithms/user/user_locks.hpp"
#include "sim/analysis/index/story.hpp"
#include "sim/story/format/units.hpp"
#include "sim/study/explore/handshakes.hpp"
#include "sim/trace/abbreviated.hpp"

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

/// The TTL that the acquire gave its key, to a tenth of a second if it is longer than one.
std::optional<Duration> ttl_of(const Acquisition& hold, const Run& done) {
  const exports::Story story(done.trace, done.history);
  std::optional<Duration> ttl;
  for (const Fact& fact : done.trace.facts().first(hold.granted.fact))
    if ((fact.kind == FactKind::key_set || fact.kind == FactKind::key_retimed) && fact.resource == hold.resource &&
        fact.value != no_deadline)
      ttl = Duration(fact.value) - story.clocks.read(fact.process, ClockKind::wall, fact.at);
  if (!ttl) return ttl;
  return *ttl > 1s ? Duration(std::chrono::round<std::chrono::duration<std::int64_t, std::deci>>(*ttl))
                   : std::chrono::round<std::chrono::milliseconds>(*ttl);
}

/// Libraries expect NOSCRIPT, and errors for the newer commands of a handshake.
std::optional<std::string> first_error_reply(const Trace& trace) {
  Handshakes handshakes(trace);
  for (const Fact& fact : trace.facts()) {
    if (handshakes.has(fact) || fact.kind != FactKind::message_sent || !is_on_socket(fact) ||
        trace.role_of(fact.process) != Role::node || fact.value == 0)
      continue;
    if (const std::string reply = trace.payload(fact.value).text();
        reply.starts_with("-ERR") || reply.starts_with("-WRONGTYPE"))
      return abbreviated(reply.substr(1), 100);
  }
  return std::nullopt;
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
  if (const std::optional<std::string> error = first_error_reply(done.trace))
    library.warnings.push_back(fmt::format(
        "without any fault, Redis answers the lock with \"{}\". LOCKSTEP_LOCK_OUTPUT=1 shows the lock's exceptions.",
        *error));
  if (done.history.beliefs().empty()) return library;
  const Acquisition& hold = done.history.acquisitions()[done.history.beliefs().front().acquisition];
  library.has_endless_lease = hold.valid_to == TrueTime::max();
  library.ttl = ttl_of(hold, done);
  if (library.ttl && scenario.algorithm.ttl != LockOptions::no_ttl &&
      std::chrono::abs(*library.ttl - scenario.algorithm.ttl) > scenario.algorithm.ttl / 10)
    library.warnings.push_back(
        fmt::format("the lock's key has a TTL of {}, but the scenario's \"ttl\", which the reference lock gets, is {}. "
                    "Make them equal.",
                    format_duration(*library.ttl), format_duration(scenario.algorithm.ttl)));
  for (const Fact& fact : done.trace.facts())
    if (const Duration held = fact.at - hold.granted.at;
        !library.renews_after && held >= ttl / 20 && held < ttl &&
        (fact.kind == FactKind::key_retimed || fact.kind == FactKind::key_set))
      library.renews_after = held;
  return library;
}

}  // namespace lockstep::explore
