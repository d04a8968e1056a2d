// The parts of a scene between the lanes: faults of links, messages, quorum rounds, violations.
#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "lab/analysis/index/wording.hpp"
#include "lab/report/picture/scene_builder.hpp"
#include "sim/services/list/words.hpp"

namespace lockstep::picture {
namespace {

/// Needs: an earlier one was lost.
std::int64_t last_transmission_of(const Trace& trace, const exports::Trip& trip) {
  const std::span<const Fact> facts = trace.facts();
  const TrueTime lost = trip.losses.back();
  auto fact = std::partition_point(facts.begin(), facts.end(), [lost](const Fact& one) { return one.at < lost; });
  for (; fact != facts.end() && fact->at == lost; ++fact)
    if (fact->kind == FactKind::message_lost && fact->message == trip.message && fact->process == trip.from)
      return std::max(fact->extra, lost.ns());
  return lost.ns();
}

}  // namespace

void SceneBuilder::add_faults() {
  std::vector<Item> spans;
  const auto add = [&](std::int64_t begin, std::int64_t finish, std::string words) {
    Item item;
    item.begin = begin;
    item.end = std::max(begin, finish);
    item.ref = narrow(scene_.fault_words.size());
    const auto fact = std::lower_bound(trace_.facts().begin(), trace_.facts().end(), TrueTime(Duration(begin)),
                                       [](const Fact& f, TrueTime t) { return f.at < t; });
    item.fact = narrow(static_cast<std::size_t>(fact - trace_.facts().begin()));
    item.weight = Weight::notable;
    spans.push_back(item);
    scene_.fault_words.push_back(std::move(words));
  };
  // "D, E | alice" as one would say it.
  const auto links_of = [&](const std::vector<exports::Cut::Link>& links, const std::string& between) {
    return exports::describe_sides(trace_, links, between);
  };
  const auto lasting = [&](TimeSpan span, bool lasts) {
    return exports::short_length((lasts ? story_.end : span.end) - span.begin);
  };
  for (const exports::Cut& cut : story_.cuts)
    add(cut.span.begin.ns(), cut.lasts ? scene_.end : cut.span.end.ns(),
        cut.is_held ? fmt::format("link stalled for {}: {}", lasting(cut.span, cut.lasts), links_of(cut.links, " and "))
                    : fmt::format("partitioned for {}: {}", lasting(cut.span, cut.lasts), links_of(cut.links, " from ")));
  for (const exports::LinkChange& change : story_.link_changes)
    add(change.span.begin.ns(), change.lasts ? scene_.end : change.span.end.ns(),
        is_drop(change) ? "packet dropped: " + links_of(change.links, " and ")
                        : fmt::format("{} for {}: {}", exports::describe_change(change), lasting(change.span, change.lasts),
                                      links_of(change.links, " and ")));
  std::stable_sort(spans.begin(), spans.end(), [](const Item& a, const Item& b) { return a.begin < b.begin; });
  scene_.faults = stack(spans, 3);
}

void SceneBuilder::add_arrows() {
  for (std::size_t i = 0; i < story_.trips.size(); ++i) {
    const exports::Trip& trip = story_.trips[i];
    Arrow arrow;
    arrow.from = scene_.lane_of[trip.from.value];
    arrow.to = scene_.lane_of[trip.to.value];
    if (arrow.from == no_lane || arrow.to == no_lane) continue;
    arrow.sent = trip.sent.ns();
    arrow.trip = narrow(i);
    arrow.weight = weights_[i];
    arrow.is_in_vain = is_in_vain_[i] != 0;
    arrow.is_ordinary = is_odd_[i] == 0 && (is_try_[i] != 0 || (trip.is_reply && trip.outcome == Outcome::no));
    if (!trip.arrivals.empty()) {
      arrow.arrived = trip.arrivals.back().ns();
      if (!trip.losses.empty()) arrow.resent = std::min(last_transmission_of(trace_, trip), arrow.arrived);
    } else if (trip.lost) {
      arrow.arrived = trip.lost->ns();
      arrow.is_lost = true;
    } else {
      arrow.arrived = scene_.end;
      arrow.is_under_way = true;
    }
    if (arrow.is_lost || trip.ignored || !trip.losses.empty() || trip.arrivals.size() > 1)
      scene_.lost.push_back(narrow(scene_.arrows.size()));
    if (arrow.weight != Weight::calm) scene_.notable.push_back(narrow(scene_.arrows.size()));
    if (arrow.weight == Weight::danger) scene_.dangerous.push_back(narrow(scene_.arrows.size()));
    const std::int64_t before = scene_.arrived_by.empty() ? 0 : scene_.arrived_by.back();
    scene_.arrived_by.push_back(std::max(before, arrow.arrived));
    scene_.arrows.push_back(arrow);
  }
}

void SceneBuilder::add_rounds() {
  struct Open {
    Round round;
    std::vector<std::int64_t> answers;  // times of the yes
  };
  std::map<std::pair<std::uint64_t, std::int64_t>, Open> open;  // by acquisition and number
  for (const exports::Exchange& exchange : story_.exchanges) {
    const exports::Trip& request = story_.trips[exchange.trip];
    if (request.round == 0 || scene_.lane_of[exchange.client.value] == no_lane) continue;
    const auto [found, is_new] = open.try_emplace({request.acquisition.value, request.round});
    Open& at = found->second;
    if (is_new) {
      at.round.begin = request.sent.ns();
      at.round.lane = scene_.lane_of[exchange.client.value];
      at.round.operation = request.operation;
      at.round.fact = narrow(request.sent_fact);
      at.round.is_try = is_try_[exchange.trip] != 0 && words_of(request.operation).use == Use::locking;
    }
    ++at.round.asked;
    std::size_t& most = asked_[request.acquisition];
    most = std::max<std::size_t>(most, at.round.asked);
    at.round.end = std::max(at.round.end, std::min(exchange.life.end, story_.end).ns());
    if (!exchange.reply || exchange.end != exports::Exchange::End::answered) continue;
    const exports::Trip& reply = story_.trips[*exchange.reply];
    if (reply.outcome != Outcome::yes) continue;
    ++at.round.yes;
    at.answers.push_back(exchange.life.end.ns());
  }
  for (auto& [key, at] : open) {
    if (at.round.asked < 2) continue;
    const std::size_t majority = at.round.asked / 2u + 1u;
    std::sort(at.answers.begin(), at.answers.end());
    if (at.answers.size() >= majority) at.round.decided = at.answers[majority - 1];
    scene_.rounds.push_back(at.round);
  }
  std::stable_sort(scene_.rounds.begin(), scene_.rounds.end(),
                   [](const Round& a, const Round& b) { return a.begin < b.begin; });
}

void SceneBuilder::add_flags() {
  for (std::size_t i = 0; i < violations_.size(); ++i) scene_.flags.push_back({violations_[i].at.ns(), narrow(i)});
  std::stable_sort(scene_.flags.begin(), scene_.flags.end(), [](const Flag& a, const Flag& b) { return a.at < b.at; });
}

void SceneBuilder::find_last_act() {
  TrueTime last{};
  for (const exports::Hold& hold : story_.holds)
    last = std::max({last, hold.wait(story_.end).end, hold.granted ? std::min(hold.believed_until, story_.end) : last});
  for (const exports::StoreAccess& access : story_.accesses) last = std::max(last, access.at);
  for (const exports::Exchange& exchange : story_.exchanges) {
    const exports::Trip& request = story_.trips[exchange.trip];
    if (!request.resource && !request.acquisition && !story_.holds.empty()) continue;  // it keeps a session alive
    last = std::max(last, request.sent);
    for (const std::size_t trip : {exchange.trip, exchange.reply.value_or(exchange.trip)})
      if (is_odd_[trip] != 0 && is_in_vain_[exchange.trip] == 0 && !story_.trips[trip].arrivals.empty())
        last = std::max(last, story_.trips[trip].arrivals.front());
  }
  for (const exports::Cut& cut : story_.cuts) last = std::max(last, cut.span.begin);
  for (const exports::ClockStep& step : story_.clock_steps) last = std::max(last, step.at);
  for (const Violation& violation : violations_) last = std::max(last, violation.at + violation.lasted);
  for (const exports::Condition& condition : story_.conditions)
    last = std::max(last, condition.lasts ? condition.span.begin : condition.span.end);
  if (!trace_.observed().leases() && story_.holds.empty()) last = story_.end;  // nothing shows when the clients were done
  scene_.last_act = std::min(last, story_.end).ns();
}

}  // namespace lockstep::picture
