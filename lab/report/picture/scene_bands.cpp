// Retries and renewals that change nothing, folded into bands.
#include <algorithm>
#include <map>

#include "lab/report/picture/scene_builder.hpp"
#include "sim/services/list/words.hpp"

namespace lockstep::picture {
namespace {

/// Fewer arrows take no more room than their band would.
constexpr std::size_t band_min = 3;
/// A client may renew one lock while it tries another.
constexpr std::size_t band_rows_max = 3;

/// Requests of one acquisition without a delay between them, such as Redlock's SET on all nodes and its clean-up.
struct Attempt {
  const exports::Hold* hold;
  TimeSpan span;
  std::vector<const exports::Exchange*> requests;
};

using AttemptsByClient = std::map<std::pair<ProcessId, Resource>, std::vector<Attempt>>;

bool continues(const Attempt& attempt, const exports::Exchange& next, const exports::Story& story) {
  const exports::Trip &first = story.trips[attempt.requests.front()->trip], &own = story.trips[next.trip];
  const bool repeats = own.operation == first.operation && own.to == first.to && !words_of(own.operation).has_payload;
  return own.acquisition == first.acquisition && next.life.begin <= attempt.span.end && !repeats;
}

AttemptsByClient attempts_in(const Trace& trace, const exports::Story& story) {
  std::map<AcquisitionId, const exports::Hold*> holds;
  for (const exports::Hold& hold : story.holds) holds.emplace_hint(holds.end(), hold.acquisition, &hold);
  AttemptsByClient all;
  for (const exports::Exchange& request : story.exchanges) {
    const auto hold = holds.find(story.trips[request.trip].acquisition);
    if (hold == holds.end() || trace.role_of(request.server) == Role::store) continue;
    std::vector<Attempt>& own = all[{request.client, hold->second->resource}];
    if (own.empty() || !continues(own.back(), request, story)) own.push_back({hold->second, request.life, {}});
    own.back().span.end = std::max(own.back().span.end, request.life.end);
    own.back().requests.push_back(&request);
  }
  return all;
}

/// Nothing if it may have changed something, or if a message of it was delayed.
std::optional<Band::Kind> kind_of(const Attempt& attempt, const exports::Story& story, std::int64_t typical_flight) {
  const exports::Hold& hold = *attempt.hold;
  std::size_t answered = 0;
  bool is_for_lock = false;
  for (const exports::Exchange* request : attempt.requests) {
    const exports::Trip& trip = story.trips[request->trip];
    is_for_lock |= trip.resource || trip.arrivals.empty() || words_of(trip.operation).use == Use::locking;
    if (request->end != exports::Exchange::End::answered || !request->reply) continue;
    for (const exports::Trip* leg : {&trip, &story.trips[*request->reply]})
      if (!leg->arrivals.empty() && (leg->arrivals.front() - leg->sent).count() > slow_flights * typical_flight)
        return std::nullopt;
    if (story.trips[*request->reply].outcome != Outcome::unknown) ++answered;
  }
  if (!hold.granted || attempt.span.end < *hold.granted) {
    if (!is_for_lock) return std::nullopt;
    return answered == attempt.requests.size() ? Band::Kind::refused : Band::Kind::failed;
  }
  const auto renewal = std::upper_bound(hold.extended.begin(), hold.extended.end(), attempt.span.begin);
  if (renewal != hold.extended.end() && *renewal <= attempt.span.end) return Band::Kind::renewed;
  return std::nullopt;
}

}  // namespace

void SceneBuilder::add_bands() {
  std::map<Touch, TrueTime> key_ends;  // by the request that set the key
  for (const exports::KeyLease& key : story_.keys) key_ends[{key.node, key.owner, key.life.begin}] = key.life.end;
  const auto touch_of = [](const exports::Exchange* one) {
    return Touch{one->server, one->client, one->executed.value_or(TrueTime::max())};
  };
  const auto quiet_kind_of = [&](const Attempt& attempt) -> std::optional<Band::Kind> {
    const std::optional<Band::Kind> kind = kind_of(attempt, story_, scene_.typical_flight);
    for (const exports::Exchange* request : attempt.requests) {
      const auto key = key_ends.find(touch_of(request));
      const Duration undone_within(slow_flights * scene_.typical_flight);
      if ((kind != Band::Kind::renewed && key != key_ends.end() &&
           key->second > std::max(attempt.span.end, std::get<TrueTime>(key->first)) + undone_within) ||
          std::binary_search(guilty_touches_.begin(), guilty_touches_.end(), touch_of(request)))
        return std::nullopt;
    }
    return kind;
  };
  const auto add = [&](Band::Kind kind, std::span<const Attempt> series, std::vector<Item>& items) {
    items.push_back({series.front().span.begin.ns(), series.back().span.end.ns(), narrow(scene_.bands.size())});
    Band& band = scene_.bands.emplace_back(Band{.kind = kind});
    for (const Attempt& attempt : series) {
      band.attempts.push_back(narrow(story_.trips[attempt.requests.front()->trip].sent_fact));
      for (const exports::Exchange* request : attempt.requests) {
        scene_.band_of[request->message.value] = items.back().ref;
        weights_[request->trip] = weights_[request->reply.value_or(request->trip)] = Weight::calm;
        if (is_folded(request->message)) --scene_.folded;  // the band counts it
      }
    }
  };

  scene_.band_of.assign(folded_.size(), no_band);
  std::vector<std::vector<Item>> by_lane(scene_.lanes.size());
  for (const auto& [whose, attempts] : attempts_in(trace_, story_)) {
    const std::uint16_t lane = scene_.lane_of[whose.first.value];
    for (auto first = attempts.begin(); first != attempts.end() && lane != no_lane;) {
      const std::optional<Band::Kind> kind = quiet_kind_of(*first);
      const auto last = std::find_if(first + 1, attempts.end(), [&](auto& one) { return quiet_kind_of(one) != kind; });
      if (kind && last - first >= std::ptrdiff_t{band_min}) add(*kind, {first, last}, by_lane[lane]);
      first = last;
    }
  }
  for (std::size_t lane = 0; lane < by_lane.size(); ++lane) {
    std::stable_sort(by_lane[lane].begin(), by_lane[lane].end(), [](auto& a, auto& b) { return a.begin < b.begin; });
    scene_.lanes[lane].bands = stack(by_lane[lane], band_rows_max);
  }
}

}  // namespace lockstep::picture
