#include "lab/analysis/tested_cause/node_timeout.hpp"

#include <algorithm>
#include <optional>

#include "algorithms/registry.hpp"
#include "lab/scenario/format/scenario.hpp"

namespace lockstep {
namespace exports {
namespace {

/// Nothing unless it is a client whose lock has that option.
std::optional<Duration> node_timeout_of(const Scenario& scenario, std::string_view client) {
  for (const ClientSpec& spec : scenario.clients) {
    if (spec.name != client) continue;
    const LockOptions& options = scenario.algorithm_of(spec);
    const Algorithm* algorithm = find_algorithm(options.name);
    if (algorithm != nullptr && algorithm->uses("node_timeout")) return options.node_timeout;
  }
  return std::nullopt;
}

/// The client's clock may drift. A library's other deadlines, and those that a script sets, have other lengths.
bool has_lasted(const CauseIndex& run, ProcessId client, TimeSpan span, Duration timeout) {
  const Duration measured = span.length() + run.clock_gain(client, ClockKind::monotonic, span);
  return std::chrono::abs(measured - timeout) <= timeout / 100 || (measured > timeout && run.pause_of(client, span));
}

/// Whether the client gave up a request for the lock that was under way within the window.
bool gave_up_request(const CauseIndex& run, ProcessId client, Resource lock, TimeSpan window, Duration timeout) {
  const auto requests = run.requests(client, {TrueTime(), window.end});
  return std::any_of(requests.begin(), requests.end(), [&](const Exchange* request) {
    const Trip& trip = run.trip_of(*request);
    const TrueTime arrived = trip.arrivals.empty() ? trip.sent : trip.arrivals.front();
    return request->end == Exchange::End::timed_out && trip.resource == lock &&
           std::max({request->life.end, arrived, request->executed.value_or(arrived)}) >= window.begin &&
           has_lasted(run, client, request->life, timeout);
  });
}

/// A release may also spend its timeout waiting for a connection.
bool gave_up_release(const CauseIndex& run, const Evidence& release, Resource lock, Duration timeout) {
  for (const Fact* end : run.events(FactKind::released, {release.at, run.story.end})) {
    if (end->process != release.who || end->resource != lock) continue;
    const TimeSpan span{release.at, end->at};
    return has_lasted(run, release.who, span, timeout) || gave_up_request(run, release.who, lock, span, timeout);
  }
  return false;
}

bool rests_on(Duration timeout, const CauseIndex& run, Mechanism mechanism, const Evidence& one, Resource lock) {
  const bool is_hung = mechanism == Mechanism::hung_request || mechanism == Mechanism::hung_release;
  if (is_hung || timeout == Client::no_timeout) return is_hung && timeout == Client::no_timeout;
  if (mechanism == Mechanism::lost_release) return gave_up_release(run, one, lock, timeout);
  if (mechanism == Mechanism::late_release) {  // the timeout matters only if it let the client acquire again
    const Hold* next = run.last_grant(one.who, lock, one.until);
    if (next == nullptr || next->asked <= one.at) return false;
  }
  if (one.until == one.at && one.at != TrueTime()) return false;  // a step that took no time
  const TrueTime other = one.until == TrueTime() ? one.at : one.until;
  return gave_up_request(run, one.who, lock, {std::min(one.at, other), std::max(one.at, other)}, timeout);
}

bool is_about_a_request(Mechanism mechanism) {
  using enum Mechanism;
  return mechanism == hung_request || mechanism == hung_release || mechanism == lost_release ||
         mechanism == lost_reply || mechanism == late_request || mechanism == self_blocked ||
         mechanism == orphaned_key || mechanism == late_release;
}

}  // namespace
}  // namespace exports

void add_node_timeout(const Scenario& scenario, const exports::CauseIndex& run, Resource lock, Cause& cause) {
  if (!exports::is_about_a_request(cause.mechanism)) return;
  // The words on the request follow those on the fault.
  const auto words = std::find_if(cause.evidence.begin(), cause.evidence.end(), [](const Evidence& one) {
    return one.fault == 0 && one.who && one.kind == Evidence::Kind::event;
  });
  if (words == cause.evidence.end()) return;
  const std::optional<Duration> timeout = exports::node_timeout_of(scenario, run.trace.name_of(words->who));
  if (!timeout || !exports::rests_on(*timeout, run, cause.mechanism, *words, lock)) return;
  cause.evidence.insert(words + 1, *timeout == Client::no_timeout
                                       ? Evidence{.pattern = " (node_timeout is forever)"}
                                       : Evidence{.pattern = " (node_timeout is {length})", .length = *timeout});
}

}  // namespace lockstep
