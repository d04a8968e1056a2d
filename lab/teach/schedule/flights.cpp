#include "lab/teach/schedule/flights.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "lab/analysis/account/vocabulary.hpp"
#include "sim/services/list/words.hpp"
#include "sim/trace/store_operations.hpp"

namespace lockstep::schedule {
namespace {

using exports::Trip;
using Link = exports::Cut::Link;

/// The stall that has kept it from leaving, if any.
const exports::Cut* stall_of(const exports::Story& story, const Trip& trip, TrueTime leaves) {
  for (const exports::Cut& cut : story.cuts)
    if (cut.is_held && cut.span.begin <= leaves && (cut.lasts || leaves < cut.span.end) &&
        end_of(trip) >= cut.span.end && std::count(cut.links.begin(), cut.links.end(), Link{trip.from, trip.to}) > 0)
      return &cut;
  return nullptr;
}

/// From before it was sent until then.
bool is_cut_since(const exports::Story& story, const Trip& trip, TrueTime at) {
  return std::any_of(story.cuts.begin(), story.cuts.end(), [&](const exports::Cut& cut) {
    return !cut.is_held && cut.span.begin < trip.sent && (cut.lasts || at < cut.span.end) &&
           std::count(cut.links.begin(), cut.links.end(), Link{trip.from, trip.to}) > 0;
  });
}

}  // namespace

bool is_shown(const Trip& trip) { return !is_routine(trip.operation) && trip.from != trip.to; }

TrueTime end_of(const Trip& trip) {
  return trip.arrivals.empty() ? trip.lost.value_or(TrueTime::max()) : trip.arrivals.front();
}

const exports::Exchange* exchange_of(const exports::Story& story, const Trip& trip) {
  const auto found = std::partition_point(story.exchanges.begin(), story.exchanges.end(),
                                          [&](const exports::Exchange& one) { return one.message < trip.message; });
  return found != story.exchanges.end() && found->message == trip.message && !is_message(trip.operation) ? &*found
                                                                                                         : nullptr;
}

std::optional<TrueTime> next_transmission(const picture::Recording& recording, const Trip& trip, TrueTime at) {
  const auto later = std::upper_bound(trip.losses.begin(), trip.losses.end(), at);
  if (later == trip.losses.begin()) return std::nullopt;
  for (std::size_t i = recording.fact_at(*(later - 1)); i > trip.sent_fact; --i)
    if (const Fact& fact = recording.fact(i); fact.kind == FactKind::message_lost && fact.message == trip.message)
      return TrueTime(Duration(fact.extra));
  return std::nullopt;
}

std::vector<Flight> flights_at(const picture::Recording& recording, TrueTime at) {
  using enum Flight::State;
  std::vector<Flight> flights;
  std::map<Link, std::size_t> last_settled;  // the sending of the last message that has arrived or been lost
  std::map<Link, TrueTime> resent_until;     // a stall that began earlier would hold that message too
  std::set<std::pair<const exports::Cut*, Link>> stalls;
  for (const Trip& trip : recording.story.trips) {
    if (trip.sent > at) break;
    const Link link{trip.from, trip.to};
    if (end_of(trip) <= at || (!trip.losses.empty() && trip.losses.front() <= at)) last_settled[link] = trip.sent_fact;
    const std::optional<TrueTime> again = next_transmission(recording, trip, at);
    if (again) resent_until[link] = std::max(resent_until[link], *again);
    if (end_of(trip) <= at || !is_shown(trip)) continue;
    const exports::Cut* const stall = stall_of(recording.story, trip, again.value_or(trip.sent));
    const bool is_first = stall == nullptr || stalls.insert({stall, link}).second;
    Flight flight{&trip, again ? resent : travelling, again.value_or(TrueTime())};
    if (stall != nullptr && (stall->lasts || at < stall->span.end)) flight.state = is_first ? held : held_behind;
    if (flight.state == travelling && is_cut_since(recording.story, trip, at)) flight.state = blocked;
    if (again > at) flight.state = lost;
    flight.can_be_held = flight.state == travelling && !is_cut_since(recording.story, trip, trip.sent) &&
                         resent_until[link] <= trip.sent && is_first &&
                         (stall == nullptr || stall->span.begin == trip.sent);
    flights.push_back(flight);
  }
  for (Flight& flight : flights) {
    const std::size_t last = last_settled[{flight.trip->from, flight.trip->to}];
    flight.can_be_held = flight.can_be_held && last < flight.trip->sent_fact;
  }
  return flights;
}

std::vector<std::vector<Flight>> grouped(const exports::Story& story, const std::vector<Flight>& flights) {
  std::vector<std::vector<Flight>> groups;
  std::map<std::tuple<ProcessId, TrueTime, Operation, bool, Outcome, Flight::State>, std::size_t> places;
  for (const Flight& flight : flights) {
    const Trip& trip = *flight.trip;
    const exports::Exchange* const exchange = exchange_of(story, trip);
    const Trip& request = exchange != nullptr ? story.trips[exchange->trip] : trip;
    std::size_t& place =
        places
            .try_emplace({request.from, request.sent, request.operation, trip.is_reply, trip.outcome, flight.state},
                         groups.size())
            .first->second;
    const auto shares_link = [&](const Flight& one) { return one.trip->from == trip.from && one.trip->to == trip.to; };
    if (place < groups.size() && std::any_of(groups[place].begin(), groups[place].end(), shares_link))
      place = groups.size();
    if (place == groups.size()) groups.emplace_back();
    groups[place].push_back(flight);
  }
  return groups;
}

std::string label_of(const account::Account& run, const Trip& trip) {
  const exports::Exchange* const exchange = exchange_of(run.story, trip);
  if (exchange == nullptr)
    return trip.resource && name_of(trip.operation) == "stream" ? "replication" : std::string(name_of(trip.operation));
  if (!trip.is_reply) return account::label_of(run, *exchange);
  const std::string reply = reply_label_of(run, *exchange);
  return reply.empty() ? "reply" : reply;
}

}  // namespace lockstep::schedule
