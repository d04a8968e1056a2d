#include "lab/teach/schedule/events.hpp"

#include <algorithm>

#include "lab/analysis/index/wording.hpp"
#include "lab/report/stage/effect.hpp"
#include "lab/teach/schedule/flights.hpp"
#include "sim/kernel/phrases.hpp"
#include "sim/services/list/words.hpp"

namespace lockstep::schedule {
namespace {

bool is_worth_a_stop(const Fact& fact) {
  using enum FactKind;
  if (fact.kind == role_changed || fact.kind == elected) return fact.at > TrueTime();
  if (fact.kind == link_cut || fact.kind == link_healed) return fact.value == 0;
  for (const FactKind kind : {stopped, suspended, resumed, crashed, restarted, acquire_started, granted, refused,
                              extension_failed, lease_abandoned, release_started, entered_without_lock, key_evicted})
    if (fact.kind == kind) return true;
  return words_of(fact.kind).is_turn;
}

bool is_down_at(const exports::Story& story, ProcessId server, TrueTime at) {
  return std::any_of(story.conditions.begin(), story.conditions.end(), [&](const exports::Condition& one) {
    return one.process == server && one.kind == exports::Condition::Trouble::crashed && one.span.begin <= at &&
           (one.lasts || at < one.span.end);
  });
}

/// A name of several ordinary words would be read as part of the sentence.
std::string label_in_sentence(const stage::Scope& scope, const exports::Trip& trip) {
  const std::string label = label_of(scope, trip);
  return !trip.is_reply && label.find(' ') != std::string::npos &&
                 std::any_of(label.begin(), label.end(), [](char c) { return c >= 'a'; })
             ? '"' + label + '"'
             : label;
}

/// Whether a reply's label is what the server sends: a number, or the OK of Redis's SET. Other labels paraphrase it.
bool is_label_literal(const stage::Scope& scope, const exports::Trip& request, const stage::Effect& effect) {
  using enum stage::Effect::Kind;
  if (effect.kind == draws || effect.kind == reads) return true;
  if (effect.kind != changes || effect.value != 0 || effect.begins_with(stage::RecordChange::Kind::deletes))
    return false;
  if (!words_of(request.operation).has_payload) return name_of(request.operation).starts_with("SET ");
  const Trace& trace = scope.recording.trace();
  return request.value != 0 && trace.payload(request.value).is_command("SET") &&
         !trace.payload(request.value).is_command("SET GET");
}

}  // namespace

TrueTime handled_at(const exports::Story& story, const exports::Trip& trip) {
  const exports::Exchange* const exchange = exchange_of(story, trip);
  if (trip.is_reply || exchange == nullptr || !exchange->reply || trip.arrivals.empty()) return end_of(trip);
  const TrueTime replied = story.trips[*exchange->reply].sent;
  return replied - end_of(trip) < prompt_reply ? std::max(replied, end_of(trip)) : end_of(trip);
}

Events::Events(const stage::Scope& scope) : scope_(scope), story_(scope.recording.story) {
  using enum Event::Kind;
  const picture::Recording& recording = scope.recording;
  add_messages();
  add_deadlines();
  for (std::size_t i = 0; i < recording.fact_count(); ++i)
    if (is_worth_a_stop(recording.fact(i)))
      events_.push_back({recording.fact(i).at, fact, i, recording.fact(i).kind == FactKind::resumed ? 0 : i});
  for (std::size_t i = 0; i < story_.clock_steps.size(); ++i) events_.push_back({story_.clock_steps[i].at, clock, i});
  for (std::size_t i = 0; i < recording.run.violations.size(); ++i)
    events_.push_back({stage::onset_of(recording, recording.run.violations[i]).at, violation, i, SIZE_MAX});
  std::erase_if(events_, [this](const Event& event) { return event.at > story_.end; });
  std::stable_sort(events_.begin(), events_.end(),
                   [](const Event& a, const Event& b) { return std::pair(a.at, a.order) < std::pair(b.at, b.order); });
}

void Events::add_messages() {
  using enum Event::Kind;
  for (std::size_t i = 0; i < story_.trips.size(); ++i) {
    const exports::Trip& trip = story_.trips[i];
    if (!is_shown(trip)) continue;
    events_.push_back({trip.sent, sending, i, trip.sent_fact});
    const exports::Exchange* const exchange = exchange_of(story_, trip);
    const bool is_told_by_reply = !trip.is_reply && exchange != nullptr && exchange->reply &&
                                  story_.trips[*exchange->reply].sent == handled_at(story_, trip);
    if (!trip.arrivals.empty() && !is_told_by_reply) events_.push_back({end_of(trip), arrival, i});
    if (trip.arrivals.empty() && trip.lost) events_.push_back({*trip.lost, loss, i, SIZE_MAX});
    if (trip.losses.empty()) continue;
    events_.push_back({trip.losses.front(), loss, i, SIZE_MAX});
    // Of a partition's many transmissions, only the one that gets through.
    if (const auto again = next_transmission(scope_.recording, trip, story_.end); again && *again <= end_of(trip))
      events_.push_back({*again, resending, i});
  }
}

void Events::add_deadlines() {
  using enum Event::Kind;
  for (std::size_t i = 0; i < story_.exchanges.size(); ++i)
    if (const exports::Exchange& one = story_.exchanges[i];
        one.end == exports::Exchange::End::timed_out && is_shown(story_.trips[one.trip]))
      events_.push_back({one.life.end, timeout, i, 1});
  for (std::size_t i = 0; i < story_.keys.size(); ++i)
    if (story_.keys[i].end == exports::KeyLease::End::expired &&
        !is_down_at(story_, story_.keys[i].node, story_.keys[i].life.end))
      events_.push_back({story_.keys[i].life.end, expiry, i, 1});
  for (std::size_t i = 0; i < story_.holds.size(); ++i)
    for (const TimeSpan& span : story_.holds[i].lapses) events_.push_back({span.begin, lapse, i, SIZE_MAX});
}

std::vector<Events::Event>::const_iterator Events::after(TrueTime at) const {
  return std::partition_point(events_.begin(), events_.end(), [at](const Event& event) { return event.at <= at; });
}

std::optional<TrueTime> Events::next(TrueTime at) const {
  return after(at) == events_.end() ? std::nullopt : std::optional(after(at)->at);
}

TrueTime Events::previous(TrueTime at) const {
  const auto first = after(at - Duration(1));
  return first == events_.begin() ? TrueTime() : (first - 1)->at;
}

std::optional<TrueTime> Events::next_change(TrueTime at) const {
  if (!next(at)) return std::nullopt;
  return std::find_if(after(at), events_.end() - 1,
                      [this](const Event& event) {
                        return event.kind == Event::Kind::sending
                                   ? stage::is_access(story_.trips[event.index].operation)
                                   : event.kind > Event::Kind::timeout;
                      })
      ->at;
}

std::optional<Sentence> Events::next_deadline(TrueTime at) const {
  std::vector<Event> due;
  for (auto event = after(at); event != events_.end() && (due.empty() || event->at == due[0].at); ++event)
    if ((event->kind == Event::Kind::expiry && story_.keys[event->index].life.begin <= at) ||
        (event->kind == Event::Kind::timeout && story_.exchanges[event->index].life.begin <= at))
      due.push_back(*event);
  return due.empty() ? std::nullopt : std::optional(merged(due).front());
}

TrueTime Events::up_to(TrueTime from, TrueTime to) const {
  for (auto event = after(from); event != events_.end() && event->at < to; ++event)
    if (event->kind == Event::Kind::violation) return event->at;
  return to;
}

std::vector<Sentence> Events::sentences(TrueTime at, std::size_t instants) const {
  constexpr std::ptrdiff_t events_max = 200;  // a crowd may start in one instant
  const auto end = after(at);
  auto begin = end;
  for (; instants > 0 && begin != events_.begin(); --instants) begin = after((begin - 1)->at - Duration(1));
  std::vector<Event> told(end - std::min(end - begin, events_max), end);
  // A request that has just arrived is no longer in flight, and its reply has not told of it yet.
  for (auto soon = end; soon != events_.end() && soon->at - at < prompt_reply && soon - end < events_max; ++soon) {
    if (soon->kind != Event::Kind::sending || !story_.trips[soon->index].is_reply) continue;
    if (const exports::Exchange* const exchange = exchange_of(story_, story_.trips[soon->index]);
        exchange != nullptr && end_of(story_.trips[exchange->trip]) <= at &&
        handled_at(story_, story_.trips[exchange->trip]) == soon->at)
      told.push_back({at, Event::Kind::arrival, exchange->trip});
  }
  return merged(told);
}

std::vector<Sentence> Events::merged(const std::vector<Event>& events) const {
  std::vector<std::pair<Event, Wording>> all;
  for (const Event& event : events) {
    Wording wording = wording_of(event);
    const auto alike = std::find_if(all.begin(), all.end(), [&](const auto& one) {
      return one.first.at == event.at && one.second.before == wording.before && one.second.after == wording.after;
    });
    if (alike == all.end()) {
      all.emplace_back(event, std::move(wording));
    } else if (std::vector<std::string>& servers = alike->second.servers;
               !wording.servers.empty() && std::count(servers.begin(), servers.end(), wording.servers[0]) == 0) {
      servers.push_back(wording.servers[0]);
    }
  }
  std::vector<Sentence> told;
  told.reserve(all.size());
  for (const auto& [event, wording] : all)
    told.push_back({event.at, wording.before + in_a_row(wording.servers) + wording.after + '.',
                    event.kind == Event::Kind::violation});
  return told;
}

Events::Wording Events::wording_of(const Event& event) const {
  switch (event.kind) {
    case Event::Kind::timeout: {
      const exports::Exchange& one = story_.exchanges[event.index];
      return {fmt::format("{}'s {} to ", name(one.client), label_in_sentence(scope_, story_.trips[one.trip])),
              {name(one.server)},
              " times out"};
    }
    case Event::Kind::fact: {
      const Fact& fact = scope_.recording.fact(event.index);
      if (fact.kind != FactKind::link_cut && fact.kind != FactKind::link_healed)
        return {name(fact.process) + ' ' + wording_of_fact(event.index)};
      return {fact.kind == FactKind::link_cut ? "A partition begins" : "A partition ends"};
    }
    case Event::Kind::clock: {
      const exports::ClockStep& step = story_.clock_steps[event.index];
      return {fmt::format("{}'s clock jumps {} {}", name(step.process),
                          exports::short_length(std::chrono::abs(step.by)), step.by > 0ns ? "forward" : "back")};
    }
    case Event::Kind::expiry: {
      const exports::KeyLease& key = story_.keys[event.index];
      const std::string record = scope_.record_of(scope_.owner_in(key.fact), key.resource);
      return {"On ", {name(key.node)}, ", " + stage::say(scope_.words.expires, record).words};
    }
    case Event::Kind::lapse:
      return {name(story_.holds[event.index].client) + "'s lease has expired in the critical section"};
    case Event::Kind::violation: {
      const Violation& violation = scope_.recording.run.violations[event.index];
      return {fmt::format("Violation: {}", title_of(violation.check))};
    }
    default:
      return wording_of_message(event);
  }
}

Events::Wording Events::wording_of_message(const Event& event) const {
  const exports::Trip& trip = story_.trips[event.index];
  const exports::Exchange* const exchange = exchange_of(story_, trip);
  const bool is_reply = trip.is_reply && exchange != nullptr;
  const std::string label = label_in_sentence(scope_, trip), from = name(trip.from), to = name(trip.to);
  if (event.kind == Event::Kind::sending && !is_reply) return {fmt::format("{} sends {} to ", from, label), {to}};
  if (event.kind == Event::Kind::sending) {
    const stage::Effect effect = known_effect_of(scope_, *exchange);
    const std::string words = stage::effect_words(scope_, *exchange, effect);
    if (effect.kind >= stage::Effect::Kind::reads) return {words};
    return {
        "On ", {from}, fmt::format(", {}'s {} {}", to, label_in_sentence(scope_, story_.trips[exchange->trip]), words)};
  }
  const char* const fate = event.kind == Event::Kind::arrival ? " arrives"
                           : event.kind == Event::Kind::loss  ? " is lost"
                                                              : " is sent again";
  if (is_reply) {
    const stage::Effect effect = known_effect_of(scope_, *exchange);
    if (effect.kind == stage::Effect::Kind::answered) return {"The " + label + " from ", {from}, " to " + to + fate};
    if (is_label_literal(scope_, story_.trips[exchange->trip], effect))
      return {fmt::format("The reply \"{}\" from ", label), {from}, " to " + to + fate};
    return {"The reply from ", {from}, fmt::format(" to {} ({}){}", to, label, fate)};
  }
  return {fmt::format("{}'s {} to ", from, label), {to}, fate};
}

std::string Events::wording_of_fact(std::size_t index) const {
  const Fact& fact = scope_.recording.fact(index);
  if (fact.kind == FactKind::stopped) return "is paused";
  if (fact.kind != FactKind::granted) return scope_.recording.narrator.phrase(index);
  return fmt::format("acquires {}{}", scope_.recording.trace().name_of(fact.resource),
                     fact.extra != 0 ? fmt::format(" with token {}", fact.extra) : "");
}

}  // namespace lockstep::schedule
