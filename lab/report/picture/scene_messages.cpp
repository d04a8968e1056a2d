// What matters of many messages: requests that decide who gets a lock, writes, what reaches into another's lock, and
// what went astray. A calm picture has these; the time axis has room for them.
#include <algorithm>
#include <map>
#include <set>

#include "lab/report/picture/scene_builder.hpp"
#include "sim/services/list/words.hpp"
#include "sim/trace/application_facts.hpp"
#include "sim/trace/wire_operations.hpp"

namespace lockstep::picture {
namespace {

/// Of many equal tries of one acquisition the first and the last ones matter.
constexpr std::size_t tries_first = 2, tries_last = 3;

/// The same request again and again: to one server, or in rounds to several.
struct Tries {
  std::vector<std::vector<std::size_t>> exchanges;  // of each try
  std::int64_t last_round = 0;
};

}  // namespace

void SceneBuilder::weigh_messages() {
  const std::vector<exports::Trip>& trips = story_.trips;
  weights_.assign(trips.size(), Weight::calm);
  is_try_.assign(trips.size(), 0);
  is_in_vain_.assign(trips.size(), 0);
  is_odd_.assign(trips.size(), 0);
  std::vector<std::int64_t> flights;
  std::uint64_t last_message = 0;
  for (const Fact& fact : trace_.facts()) last_message = std::max<std::uint64_t>(last_message, fact.message.value);
  for (const exports::Trip& trip : trips) {
    if (!trip.arrivals.empty()) flights.push_back((trip.arrivals.front() - trip.sent).count());
  }
  if (!flights.empty()) {
    const auto middle = flights.begin() + static_cast<std::ptrdiff_t>(flights.size() / 2);
    std::nth_element(flights.begin(), middle, flights.end());
    scene_.typical_flight = *middle;
  }
  folded_.assign(static_cast<std::size_t>(last_message) + 1, 0);

  // What broke something, by message or by who did what where; and what other clients' locks and the store felt.
  std::set<MessageId> guilty, felt;
  std::vector<Touch> felt_touches, changes;
  for (const Violation& violation : violations_) {
    if (violation.fact >= trace_.facts().size()) continue;
    const Fact& fact = trace_.facts()[violation.fact];
    if (fact.message) guilty.insert(fact.message);
    guilty_touches_.push_back({fact.process, fact.peer, fact.at});
  }
  for (const exports::StoreAccess& access : story_.accesses)
    if (access.is_write) felt.insert(trace_.facts()[access.fact].message);
  for (const exports::KeyLease& key : story_.keys) {
    changes.push_back({key.node, key.owner, key.life.begin});
    changes.push_back({key.node, key.ended_by, key.life.end});
    if (key.ended_by && key.ended_by != key.owner && trace_.role_of(key.ended_by) == Role::client)
      felt_touches.push_back(changes.back());
  }
  std::sort(changes.begin(), changes.end());
  std::sort(guilty_touches_.begin(), guilty_touches_.end());
  std::sort(felt_touches.begin(), felt_touches.end());

  fold_tries();
  if (!trace_.observed().requests) fold_wire_tries();
  const auto touched = [](const std::vector<Touch>& touches, const exports::Exchange& exchange) {
    return exchange.executed && std::binary_search(touches.begin(), touches.end(),
                                                   Touch{exchange.server, exchange.client, *exchange.executed});
  };
  std::vector<char> is_summed_up(trips.size(), 0);  // answers in a round
  for (const exports::Exchange& exchange : story_.exchanges) {
    Weight& weight = weights_[exchange.trip];
    if (application::op::all.has(trips[exchange.trip].operation)) weight = Weight::notable;
    if (felt.count(exchange.message) != 0 || touched(felt_touches, exchange)) weight = Weight::notable;
    if (guilty.count(exchange.message) != 0 || touched(guilty_touches_, exchange)) weight = Weight::danger;
    const exports::Trip& request = trips[exchange.trip];
    if (!request.losses.empty() && exchange.end != exports::Exchange::End::answered && !touched(changes, exchange) &&
        felt.count(exchange.message) == 0)
      is_in_vain_[exchange.trip] = 1;
    if (exchange.reply && request.round != 0) is_summed_up[*exchange.reply] = 1;
    // A refusal is news where one server decides alone; a round is summed up.
    if (!exchange.reply || weight == Weight::calm || request.round != 0) continue;
    if (trips[*exchange.reply].outcome == Outcome::no) weights_[*exchange.reply] = Weight::notable;
  }
  for (std::size_t i = 0; i < trips.size(); ++i) {
    const exports::Trip& trip = trips[i];
    const bool is_slow =
        !trip.arrivals.empty() && (trip.arrivals.front() - trip.sent).count() > slow_flights * scene_.typical_flight;
    is_odd_[i] = trip.lost || trip.ignored || trip.arrivals.size() > 1 || is_slow ? 1 : 0;
    if (is_routine(trip.operation)) folded_[trip.message.value] = 1;
    if (is_folded(trip.message) || is_summed_up[i] != 0 || weights_[i] != Weight::calm) continue;
    if (is_message(trip.operation) && !wire::op::all.has(trip.operation) && !trip.lost) continue;
    if (is_odd_[i] != 0) weights_[i] = Weight::notable;
  }
}

/// Requests to get a lock matter, but for the middle of a long series of them.
void SceneBuilder::fold_tries() {
  std::map<AcquisitionId, TrueTime> decided;
  for (const exports::Hold& hold : story_.holds) decided[hold.acquisition] = hold.wait(TrueTime::max()).end;
  std::map<std::tuple<AcquisitionId, Operation, ProcessId>, Tries> all;
  for (std::size_t i = 0; i < story_.exchanges.size(); ++i) {
    const exports::Exchange& exchange = story_.exchanges[i];
    const exports::Trip& asked = story_.trips[exchange.trip];
    const auto until = decided.find(asked.acquisition);
    if (until == decided.end() || asked.sent >= until->second) continue;
    weights_[exchange.trip] = Weight::notable;
    is_try_[exchange.trip] = 1;
    Tries& tries = all[{asked.acquisition, asked.operation, asked.round == 0 ? exchange.server : ProcessId()}];
    if (asked.round == 0 || asked.round != tries.last_round) tries.exchanges.emplace_back();
    tries.last_round = asked.round;
    tries.exchanges.back().push_back(i);
  }
  for (const auto& [request, tries] : all) {
    for (std::size_t t = tries_first; t + tries_last < tries.exchanges.size(); ++t)
      for (const std::size_t i : tries.exchanges[t]) {
        const exports::Exchange& exchange = story_.exchanges[i];
        const Touch touch{exchange.server, exchange.client, exchange.executed.value_or(TrueTime())};
        if (std::binary_search(guilty_touches_.begin(), guilty_touches_.end(), touch)) continue;
        ++scene_.folded;
        folded_[exchange.message.value] = 1;
        weights_[exchange.trip] = Weight::calm;
        if (exchange.executed) touches_.push_back(touch);
      }
  }
  std::sort(touches_.begin(), touches_.end());
}

/// The same for a real run, where only the time tells which acquisition a request serves.
void SceneBuilder::fold_wire_tries() {
  std::map<std::pair<ProcessId, Resource>, const exports::Hold*> latest;
  std::map<std::tuple<AcquisitionId, ProcessId, Operation>, std::vector<std::size_t>> all;  // trips, by server
  auto next = story_.holds.begin();
  for (std::size_t i = 0; i < story_.trips.size(); ++i) {
    const exports::Trip& trip = story_.trips[i];
    for (; next != story_.holds.end() && next->asked <= trip.sent; ++next) latest[{next->client, next->resource}] = &*next;
    const bool is_request = trip.operation == wire::op::lock_request;
    const exports::Hold* hold = latest[{is_request ? trip.from : trip.to, trip.resource}];
    if (!wire::op::all.has(trip.operation) || hold == nullptr || trip.sent >= hold->wait(TrueTime::max()).end) continue;
    all[{hold->acquisition, is_request ? trip.to : trip.from, trip.operation}].push_back(i);
  }
  for (const auto& [what, tries] : all)
    for (std::size_t t = 0; t < tries.size(); ++t) {
      const exports::Trip& trip = story_.trips[tries[t]];
      const bool is_request = trip.operation == wire::op::lock_request;
      if (t >= tries_first && t + tries_last < tries.size()) {
        folded_[trip.message.value] = 1;
        scene_.folded += is_request ? 1 : 0;
      } else if (is_request) {
        weights_[tries[t]] = Weight::notable;
        is_try_[tries[t]] = 1;
      }
    }
}

void SceneBuilder::find_beats() {
  std::vector<char> is_between_servers(folded_.size(), 0);
  for (const Fact& fact : trace_.facts())
    if (fact.kind == FactKind::message_sent && is_message(fact.operation) &&
        fact.operation != wire::op::lock_request && fact.operation != wire::op::lock_reply)
      is_between_servers[fact.message.value] = 1;
  const auto is_quiet = [&](MessageId message) { return is_folded(message) || is_between_servers[message.value] != 0; };
  const auto is_beat = [&](const Fact& fact) {
    switch (fact.kind) {
      case FactKind::started:
      case FactKind::ended:
      case FactKind::fsynced:
      case FactKind::snapshot_saved:
      case FactKind::suspected:
        return false;
      case FactKind::monotonic_clock_set:
      case FactKind::wall_clock_set:
        return fact.at > TrueTime();
      case FactKind::message_lost:
        // A connection that is cut tries again and again; once tells it.
        return fact.value <= 1 && !is_quiet(fact.message);
      case FactKind::key_set:
      case FactKind::key_retimed:
      case FactKind::key_deleted:
        return !std::binary_search(touches_.begin(), touches_.end(), Touch{fact.process, fact.peer, fact.at});
      default:
        if (const FactWords& own = words_of(fact.kind); !own.name.empty() && own.sentence.empty() && own.label.empty())
          return false;  // too small for a story
        return !fact.message || !is_quiet(fact.message);
    }
  };
  std::vector<std::int64_t>& beats = scene_.beats;
  for (const Fact& fact : trace_.facts())
    if ((beats.empty() || fact.at.ns() > beats.back()) && is_beat(fact)) beats.push_back(fact.at.ns());
  // Ends of leases by their owners' clocks are no facts.
  const auto facts = static_cast<std::ptrdiff_t>(beats.size());
  for (const exports::Hold& hold : story_.holds)
    for (const TimeSpan& lapse : hold.lapses) beats.push_back(lapse.begin.ns());
  std::sort(beats.begin() + facts, beats.end());
  std::inplace_merge(beats.begin(), beats.begin() + facts, beats.end());
  beats.erase(std::unique(beats.begin(), beats.end()), beats.end());
}

}  // namespace lockstep::picture
