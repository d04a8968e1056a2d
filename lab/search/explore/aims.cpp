#include "lab/search/explore/aims.hpp"

#include <algorithm>
#include <map>

#include "lab/search/explore/handshakes.hpp"
#include "sim/trace/clock_history.hpp"

namespace lockstep::explore {
namespace {

bool is_request_arrival(const Fact& fact, const Trace& trace) {
  return fact.kind == FactKind::message_delivered && trace.role_of(fact.peer) == Role::client &&
         trace.role_of(fact.process) != Role::client;
}

Arrival arrival_of(const Fact& fact, const Trace& trace, Duration start) {
  return {fact.at.since_zero() - start, trace.role_of(fact.process) == Role::store};
}

/// When each server drops the holder's key, other than by the holder's release.
std::vector<TrueTime> key_losses(const Acquisition& hold, TrueTime end, const Run& run, const ClockHistory& clocks) {
  struct Key {
    std::uint64_t token = 0;
    TrueTime lost = TrueTime::max();
  };
  std::map<ProcessId, Key> keys;
  std::vector<TrueTime> losses;
  const std::span<const std::size_t> indices = run.history.key_facts();
  for (auto index = std::lower_bound(indices.begin(), indices.end(), hold.started.fact); index != indices.end();
       ++index) {
    const Fact& fact = run.trace.facts()[*index];
    if (fact.at > end) break;
    if (fact.resource != hold.resource && fact.kind != FactKind::memory_lost) continue;
    const auto known = keys.find(fact.process);
    const bool is_own = known != keys.end() && (fact.token == known->second.token || !fact.resource);
    if (fact.kind == FactKind::key_set ? fact.peer == hold.client || fact.acquisition == hold.id
                                       : fact.kind == FactKind::key_retimed && is_own) {
      if (is_own && known->second.lost < fact.at && fact.at > hold.granted.at) losses.push_back(known->second.lost);
      keys[fact.process] = {
          fact.token, fact.value > 0 ? clocks.first_at(fact.process, ClockKind::wall, Duration(fact.value), fact.at)
                                     : TrueTime::max()};
    } else if (is_own && fact.kind == FactKind::key_deleted && fact.at >= hold.release_started.at) {
      if (known->second.lost > fact.at) keys.erase(known);
    } else if (is_own && fact.kind != FactKind::key_set) {
      known->second.lost = std::min(known->second.lost, fact.at);
    }
  }
  for (const auto& [server, key] : keys)
    if (key.lost < end) losses.push_back(key.lost);
  return losses;
}

}  // namespace

std::set<Arrival> first_requests(const Run& run, std::string_view client, Duration start, Duration gap) {
  constexpr std::size_t requests_max = 12;
  std::set<Arrival> requests;
  int bursts = 0;
  TrueTime last{};
  Handshakes handshakes(run.trace);
  for (const Fact& fact : run.trace.facts()) {
    if (handshakes.has(fact) || !is_request_arrival(fact, run.trace) || run.trace.name_of(fact.peer) != client)
      continue;
    if (bursts == 0 || fact.at - last > gap) ++bursts;
    if (bursts > 2 || requests.size() == requests_max) break;
    last = fact.at;
    requests.insert(arrival_of(fact, run.trace, start));
  }
  return requests;
}

std::vector<Duration> leads_of(const Run& run, std::string_view client, Duration start, std::size_t count) {
  std::vector<Duration> leads;
  Handshakes handshakes(run.trace);
  for (const Fact& fact : run.trace.facts()) {
    if (leads.size() == count) break;
    if (!handshakes.has(fact) && is_request_arrival(fact, run.trace) &&
        run.trace.role_of(fact.process) != Role::store && run.trace.name_of(fact.peer) == client)
      leads.push_back(fact.at.since_zero() - start);
  }
  if (leads.empty()) leads.emplace_back(0);
  return leads;
}

std::set<Arrival> racing_events(const Run& run, TrueTime until, Duration gap) {
  constexpr std::size_t events_max = 40;
  std::set<Arrival> events;
  std::map<ProcessId, std::pair<int, TrueTime>> bursts;  // how many since the last handover, and the last request
  Handshakes handshakes(run.trace);
  for (const Fact& fact : run.trace.facts()) {
    if (fact.at > until || events.size() >= events_max) break;
    if (handshakes.has(fact)) continue;
    if (fact.kind == FactKind::granted || fact.kind == FactKind::release_started) bursts.erase(fact.process);
    if (fact.kind == FactKind::key_expired || fact.kind == FactKind::key_deleted) events.insert({fact.at.since_zero()});
    if (!is_request_arrival(fact, run.trace)) continue;
    auto& [count, last] = bursts[fact.peer];
    if (count == 0 || fact.at - last > gap) ++count;
    last = fact.at;
    if (count <= 3 || run.trace.role_of(fact.process) == Role::store) events.insert(arrival_of(fact, run.trace, 0s));
  }
  for (const Exposure& exposure : exposures_in(run, TrueTime()))
    for (const TrueTime moment : exposure.losses) events.insert({moment.since_zero()});
  // A server notices an expiry only when it looks, so that of a key that is left behind has no event.
  std::map<std::pair<ProcessId, Resource>, const Fact*> left;
  for (const std::size_t index : run.history.key_facts())
    if (const Fact& fact = run.trace.facts()[index]; left.size() < events_max)
      left[{fact.process, fact.resource}] = &fact;
  const ClockHistory clocks(run.trace);
  for (const auto& [key, fact] : left)
    if ((fact->kind == FactKind::key_set || fact->kind == FactKind::key_retimed) && fact->value > 0 &&
        fact->value < INT64_MAX)
      events.insert(
          {clocks.first_at(fact->process, ClockKind::wall, Duration(fact->value) + 1ms, fact->at).since_zero()});
  return events;
}

std::vector<Exposure> exposures_in(const Run& run, TrueTime from) {
  constexpr std::size_t holds_max = 3, losses_max = 3;
  std::vector<Exposure> exposures;
  const ClockHistory clocks(run.trace);
  std::vector<TrueTime> promotions;
  for (const Fact& fact : run.trace.facts())
    if (fact.kind == FactKind::role_changed && fact.value == 1) promotions.push_back(fact.at);
  std::size_t holds = 0;
  for (const Holding& belief : run.history.beliefs()) {
    const Acquisition& hold = run.history.acquisitions()[belief.acquisition];
    const TrueTime end = std::min({hold.released.at, hold.crashed.at, run.history.end().at});
    if (end < from) continue;
    if (++holds > holds_max) break;
    std::vector<TrueTime> losses = key_losses(hold, end, run, clocks);
    const TrueTime key_lost = losses.empty() ? TrueTime::max() : *std::min_element(losses.begin(), losses.end());
    for (const TimeSpan& lapse : run.history.lapses(hold))
      if (lapse.end >= from) losses.push_back(lapse.begin);
    for (const TrueTime promotion : promotions)
      if (hold.started.at < promotion && promotion < end) losses.push_back(promotion);
    if (losses.empty()) continue;
    std::sort(losses.begin(), losses.end());
    Exposure& exposure = exposures.emplace_back(Exposure{hold.client, {}, hold.granted.at + 1ms, key_lost, {}, end});
    for (const Fact& fact : run.trace.facts().subspan(hold.started.fact)) {
      if (fact.at >= losses.front()) break;
      if (fact.peer == hold.client && is_request_arrival(fact, run.trace) &&
          run.trace.role_of(fact.process) == Role::node)
        exposure.last_request = fact.at;
    }
    // A server may count in whole milliseconds.
    for (std::size_t i = 0; i < losses.size() && exposure.losses.size() < losses_max; ++i)
      if (i + 1 == losses.size() || losses[i + 1] - losses[i] > 1ms) exposure.losses.push_back(losses[i] + 1ms);
    for (const LockFact& event : run.history.lock_facts())
      if (const Fact& fact = run.trace.facts()[event.fact];
          event.acquisition == belief.acquisition && fact.kind == FactKind::extended && fact.at < losses.front())
        exposure.renewed = fact.at + 1ms;
  }
  return exposures;
}

}  // namespace lockstep::explore
