#include "lab/teach/schedule/events.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <tuple>

#include "lab/analysis/account/vocabulary.hpp"
#include "lab/teach/schedule/flights.hpp"
#include "sim/check/words.hpp"
#include "sim/services/list/words.hpp"

namespace lockstep::schedule {
namespace {

using account::Answer;
using account::Entry;
using account::EntryKind;

bool is_worth_a_stop(const account::Account& run, const Entry& entry) {
  using enum EntryKind;
  if (entry.is_request())
    return entry.answer != Answer::unanswered && entry.answer != Answer::waits && is_shown(run.request_of(entry));
  if (entry.kind == server_event) return words_of(run.fact_of(entry).kind).is_turn;
  // A stall and a dropped packet are how a message is held or lost by hand, and its own sentences tell that.
  if (entry.cut != nullptr) return !entry.cut->is_held;
  // Whether a copy is late may still change.
  for (const EntryKind kind :
       {link_change, link_change_end, late_copy, renewal, job_due, job_end, vote, clock_rate, clock_offset})
    if (entry.kind == kind) return false;
  return true;
}

/// It is more than the fate of a request.
bool is_change(const Entry& entry) {
  return !entry.is_request() && !entry.is_copy() && entry.kind != EntryKind::decision &&
         entry.kind != EntryKind::result;
}

/// Whether it is the expiry of a key, or the timeout of a request, that is there at `now`.
bool is_due(const account::Account& run, const Entry& entry, TrueTime now) {
  if (entry.is_request())
    return (entry.answer == Answer::timed_out || entry.answer == Answer::undelivered) &&
           entry.exchange->life.begin <= now;
  return entry.has(account::KeyChange::Kind::expired) &&
         std::any_of(run.story.keys.begin(), run.story.keys.end(), [&](const exports::KeyLease& key) {
           return key.node == entry.server && key.resource == entry.lock && key.life.begin <= now &&
                  now < key.life.end && key.acquisition == entry.acquisition;
         });
}

/// A name of several ordinary words would be read as part of the sentence.
std::string label_in_sentence(const account::Account& run, const exports::Trip& trip) {
  const std::string label = label_of(run, trip);
  return !trip.is_reply && label.find(' ') != std::string::npos &&
                 std::any_of(label.begin(), label.end(), [](char c) { return c >= 'a'; })
             ? '"' + label + '"'
             : label;
}

}  // namespace

TrueTime handled_at(const exports::Story& story, const exports::Trip& trip) {
  const exports::Exchange* const exchange = exchange_of(story, trip);
  if (trip.is_reply || exchange == nullptr || !exchange->reply || trip.arrivals.empty()) return end_of(trip);
  const TrueTime replied = story.trips[*exchange->reply].sent;
  return replied - end_of(trip) < prompt_reply ? std::max(replied, end_of(trip)) : end_of(trip);
}

Events::Events(const picture::Recording& recording)
    : recording_(recording), run_(recording.account), story_(recording.story) {
  add_messages();
  for (const Entry& entry : run_.entries())
    if (is_worth_a_stop(run_, entry))
      events_.push_back({entry.at, Event::Kind::entry, nullptr, &entry,
                         entry.violation != nullptr        ? SIZE_MAX
                         : entry.kind == EntryKind::resume ? 0
                                                           : entry.fact});
  std::erase_if(events_, [this](const Event& event) { return event.at > story_.end; });
  std::stable_sort(events_.begin(), events_.end(),
                   [](const Event& a, const Event& b) { return std::pair(a.at, a.order) < std::pair(b.at, b.order); });
}

void Events::add_messages() {
  using enum Event::Kind;
  for (const exports::Trip& trip : story_.trips) {
    if (!is_shown(trip)) continue;
    const exports::Exchange* const exchange = exchange_of(story_, trip);
    const Entry* const answer = exchange == nullptr ? nullptr : run_.answer_to(*exchange);
    // The entry of a request tells its arrival and the sending of its reply, if those come with it.
    if (!trip.is_reply || answer == nullptr || answer->at != trip.sent)
      events_.push_back({trip.sent, sending, &trip, nullptr, trip.sent_fact});
    const bool is_told = !trip.is_reply && answer != nullptr && answer->at == handled_at(story_, trip);
    if (!trip.arrivals.empty() && !is_told) events_.push_back({end_of(trip), arrival, &trip});
    if (trip.arrivals.empty() && trip.lost) events_.push_back({*trip.lost, loss, &trip, nullptr, SIZE_MAX});
    if (trip.losses.empty()) continue;
    events_.push_back({trip.losses.front(), loss, &trip, nullptr, SIZE_MAX});
    // Of a partition's many transmissions, only the one that gets through.
    if (const auto again = next_transmission(recording_, trip, story_.end); again && *again <= end_of(trip))
      events_.push_back({*again, resending, &trip});
  }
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
                        if (event.entry != nullptr) return is_change(*event.entry) || event.entry->is_access();
                        return event.kind == Event::Kind::sending && run_.has_role(event.trip->to, Role::store);
                      })
      ->at;
}

std::optional<Sentence> Events::next_deadline(TrueTime at) const {
  std::vector<Event> due;
  for (auto event = after(at); event != events_.end() && (due.empty() || event->at == due[0].at); ++event)
    if (event->entry != nullptr && is_due(run_, *event->entry, at)) due.push_back(*event);
  return due.empty() ? std::nullopt : std::optional(merged(due).front());
}

TrueTime Events::up_to(TrueTime from, TrueTime to) const {
  for (auto event = after(from); event != events_.end() && event->at < to; ++event)
    if (event->entry != nullptr && event->entry->violation != nullptr) return event->at;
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
    if (soon->entry == nullptr || !soon->entry->is_request()) continue;
    if (const exports::Trip& request = run_.request_of(*soon->entry);
        end_of(request) <= at && handled_at(story_, request) == soon->at)
      told.push_back({at, Event::Kind::arrival, &request});
  }
  return merged(told);
}

std::vector<Sentence> Events::merged(const std::vector<Event>& events) const {
  std::vector<std::pair<const Event*, Sentence>> told;  // by their first events
  std::map<TrueTime, account::Selection> entries;
  std::map<const Entry*, const Event*> places;
  std::map<std::tuple<TrueTime, Event::Kind, ProcessId, bool, std::string>, std::pair<const Event*, std::vector<Event>>>
      messages;
  for (const Event& event : events) {
    if (event.entry != nullptr) {
      entries[event.at].push_back(event.entry);
      places[event.entry] = &event;
      continue;
    }
    const exports::Trip& trip = *event.trip;
    messages
        .try_emplace({event.at, event.kind, trip.is_reply ? trip.to : trip.from, trip.is_reply, label_of(run_, trip)},
                     &event, std::vector<Event>())
        .first->second.second.push_back(event);
  }
  for (auto& [at, of_instant] : entries) {
    std::sort(of_instant.begin(), of_instant.end());
    for (const account::Step& step : steps_of(run_, of_instant, false))
      told.emplace_back(
          places.at(&step.last()),
          Sentence{at, clause_of(run_, step, account::Viewpoint::moment).sentence(), step.last().violation != nullptr});
  }
  for (const auto& [key, alike] : messages)
    told.emplace_back(alike.first, Sentence{alike.first->at, sentence_of(alike.second)});
  std::sort(told.begin(), told.end(), [](const auto& a, const auto& b) { return a.first < b.first; });
  std::vector<Sentence> sentences;
  sentences.reserve(told.size());
  for (auto& [first, sentence] : told) sentences.push_back(std::move(sentence));
  return sentences;
}

std::string Events::sentence_of(const std::vector<Event>& alike) const {
  const exports::Trip& trip = *alike.front().trip;
  std::vector<ProcessId> ends;
  for (const Event& event : alike)
    if (const ProcessId end = trip.is_reply ? event.trip->from : event.trip->to;
        std::count(ends.begin(), ends.end(), end) == 0)
      ends.push_back(end);
  const std::string label = label_in_sentence(run_, trip), others = names_of(run_.trace, ends);
  const std::string_view one = run_.trace.name_of(trip.is_reply ? trip.to : trip.from);
  const Event::Kind kind = alike.front().kind;
  if (kind == Event::Kind::sending && !trip.is_reply) return fmt::format("{} sends {} to {}.", one, label, others);
  const std::string_view fate = kind == Event::Kind::sending   ? "is sent"
                                : kind == Event::Kind::arrival ? "arrives"
                                : kind == Event::Kind::loss    ? "is lost"
                                                               : "is sent again";
  if (!trip.is_reply) return fmt::format("{}'s {} to {} {}.", one, label, others, fate);
  const exports::Exchange* const exchange = exchange_of(story_, trip);
  if (exchange != nullptr && reply_label_of(run_, *exchange).empty())
    return fmt::format("The reply from {} to {} {}.", others, one, fate);
  if (!words_of(trip.operation).has_payload)
    return fmt::format("The reply from {} to {} ({}) {}.", others, one, label, fate);
  return fmt::format("The reply {} from {} to {} {}.", label, others, one, fate);
}

}  // namespace lockstep::schedule
