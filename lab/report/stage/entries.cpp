// Puts the steps of a run's account on the stage: what kind each is there, and which messages travel in it.
#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "lab/report/stage/draft.hpp"
#include "sim/services/list/words.hpp"

namespace lockstep::stage {
namespace {

using account::Account;
using account::Answer;
using account::Entry;
using account::EntryKind;
using Change = account::KeyChange::Kind;
using exports::Trip;

/// So many are told also where requests are skipped.
constexpr std::size_t faults_max = 40;
/// Of each check; the stage counts the others.
constexpr std::size_t violations_max = 5;

StepKind kind_of_request(const Account& run, const account::Step& step) {
  const auto count = [&step](auto matches) {
    return std::count_if(step.entries.begin(), step.entries.end(), [&](const Entry* one) { return matches(*one); });
  };
  const Entry& first = *step.parts.front().entry;
  if (run.has_role(first.server, Role::store)) return StepKind::rejected_write;
  if (count([](const Entry& one) {
        return std::any_of(one.changes.begin(), one.changes.end(), [&one](auto& change) {
          return change.key == one.lock && change.owner && change.owner != one.subject;
        });
      }) > 0)
    return StepKind::foreign_change;
  if (first.has(Change::deleted) || first.phase == Phase::releasing) return StepKind::release;
  if (first.phase == Phase::inside) return first.has(Change::retimed) ? StepKind::renewal : StepKind::other_request;
  if (run.service.watches.has(run.request_of(first).operation)) return StepKind::wait;
  if (step.last().is_rejected_attempt()) return StepKind::failed_attempt;
  if (!run.is_lock_request(first))
    return first.answer == Answer::unchanged && step.entries.size() > 1 ? StepKind::release : StepKind::other_request;
  return first.answer >= Answer::acknowledged || first.answer == Answer::queued ? StepKind::acquire
                                                                                : StepKind::failed_attempt;
}

StepKind kind_of(const Account& run, const account::Step& step) {
  using enum EntryKind;
  const Entry& first = *step.entries.front();
  for (const Entry* const entry : step.entries)
    if (entry->kind == grant || entry->kind == entry_without_lock) return StepKind::grant;
  if (first.is_fault() || (first.kind == restart && first.value == 1)) return StepKind::fault;
  if (first.is_recovery()) return StepKind::recovery;
  switch (first.kind) {
    case request:
      return step.last().kind == give_up ? StepKind::give_up : kind_of_request(run, step);
    case change:
      return first.has(Change::expired)                             ? StepKind::expiry
             : first.is_copy() || !first.changes.front().ends_key() ? StepKind::copy
                                                                    : StepKind::key_loss;
    case read:
      return StepKind::read;
    case write:
    case fence:
      return StepKind::write;
    case rejection:
      return StepKind::rejected_write;
    case acquire:
    case release:
      return StepKind::wait;
    case decision:
    case result:
      // A reason of its own, which no request shows, is news.
      return first.is_rejected_attempt() && first.decision != nullptr && first.decision->votes >= first.decision->needed
                 ? StepKind::abandon
             : first.is_rejected_attempt() ? StepKind::failed_attempt
                                           : StepKind::other_request;
    case give_up:
      return StepKind::give_up;
    case failed_renewal:
      return StepKind::warning;
    case lease_end:
      return StepKind::lapse;
    case abandon:
      return StepKind::abandon;
    case job_begin:
      return StepKind::job;
    case promotion:
    case election:
      return StepKind::new_leader;
    case candidacy:
      return StepKind::candidacy;
    case vote:
      return StepKind::vote;
    case violation:
      return StepKind::violation;
    default:
      return StepKind::service_event;
  }
}

class StepStager {
 public:
  explicit StepStager(const Scope& scope) : scope_(scope), run_(scope.recording.account), story_(run_.story) {}

  std::vector<Draft> stage() {
    const account::Selection& world = run_.of_world();
    const bool has_few_faults = static_cast<std::size_t>(std::count_if(world.begin(), world.end(), [](auto* one) {
                                  return one->is_fault();
                                })) <= faults_max;
    account::Selection entries;
    for (const Entry& entry : run_.entries())
      if (entry.violation != nullptr
              ? is_told(*entry.violation)
              : (scope_.has(entry.at) || (has_few_faults && (entry.is_fault() || entry.is_recovery()))) &&
                    is_told(entry))
        entries.push_back(&entry);
    std::vector<Draft> steps;
    for (account::Step& step : steps_of(run_, entries, false))
      if (const Entry& first = *step.entries.front();
          scope_.has(first.subject) ||
          (first.is_request() && run_.service.watches.has(run_.request_of(first).operation)))
        steps.push_back(draft_of(std::move(step)));
    // Such a picture would answer a lesson's question about the next step.
    if (scope_.telling == Telling::lesson)
      std::erase_if(steps, [](const Draft& step) { return step.fact > step.told.last().fact; });
    return steps;
  }

 private:
  bool is_told(const Entry& entry) const {
    if (is_routine(run_, entry)) return false;
    // A lesson asks what will come of a pause or of long work, and this would tell.
    if (entry.kind == EntryKind::lease_end) return scope_.telling != Telling::lesson;
    // An application's requests are no calls of a lock.
    if (run_.trace.observed().program_steps() && entry.is_request()) return false;
    if (entry.kind == EntryKind::clock_rate)
      return std::abs(entry.value) >= 1'000'000 || (entry.value == 0 && entry.at > TrueTime());
    if (entry.kind == EntryKind::clock_offset) return std::chrono::abs(*entry.length) >= 50ms;
    if (entry.kind == EntryKind::server_event) {
      const FactWords& words = words_of(run_.fact_of(entry).kind);
      return words.is_turn || words.mark == FactMark::cut_off;
    }
    if (entry.kind == EntryKind::election) return run_.has_role(entry.subject, Role::node);
    return entry.kind != EntryKind::vote || scope_.has(entry.peer);
  }

  /// Not if another one at the same event says it.
  bool is_told(const Violation& violation) {
    const auto comes_with = [&](Check check) {
      return std::any_of(run_.violations.begin(), run_.violations.end(),
                         [&](const Violation& one) { return one.check == check && one.at == violation.at; });
    };
    const bool is_headline = &violation == &run_.violations[*scope_.recording.headline];
    if (!is_headline && ++counts_[violation.check] > (scope_.has(violation.at) ? violations_max : 1)) return false;
    return is_headline || !((violation.check == Check::lease_overlap && comes_with(Check::mutual_exclusion)) ||
                            (violation.check == Check::stale_write && comes_with(Check::lost_update)));
  }

  Draft draft_of(account::Step step) const {
    const Entry &first = *step.entries.front(), &last = step.last();
    Draft draft{{.kind = kind_of(run_, step),
                 .subject = first.subject,
                 .tone = tone_of(run_, step),
                 .begin = first.at,
                 .end = last.at,
                 .fact = last.fact,
                 .violation = last.violation}};
    // After what the servers do in the same instant, which its picture shows.
    for (const Entry* later = &last + 1;
         !first.server && !first.is_fault() && !first.is_recovery() && first.violation == nullptr &&
         later != run_.entries().data() + run_.entries().size() && later->at == last.at;
         ++later)
      if (later->is_request() && !later->changes.empty() && later->subject != first.subject)
        draft.fact = later->fact + 1;
    draft.likeness = likeness_of(run_, step);
    draft.first_fact = first.fact;
    while ((first.cut != nullptr || first.link_change != nullptr) && draft.first_fact > 0 &&
           run_.trace.facts()[draft.first_fact - 1].kind == run_.fact_of(first).kind &&
           run_.trace.facts()[draft.first_fact - 1].at == first.at)
      --draft.first_fact;
    std::set<const exports::Exchange*> shown;
    for (const Entry* const entry : step.entries) {
      if (!entry->is_request())
        add_messages_of_event(*entry, draft);
      else if (shown.insert(entry->exchange).second)
        add_request(*entry, step.entries.size() > 1 && step.entries[1]->is_request(), draft);
    }
    if (first.is_request()) draft.detail = late_reply_of(run_, step);
    if (first.is_request() && step.parts.front().places.size() == 1) draft.state = state_of_key(first);
    draft.told = std::move(step);
    return draft;
  }

  void add_request(const Entry& entry, bool is_quorum, Draft& draft) const {
    const exports::Exchange& exchange = *entry.exchange;
    const Trip& request = run_.request_of(entry);
    const bool is_answer = entry.answer >= Answer::error && entry.answer != Answer::waits;
    if (is_answer)
      draft.outdated = std::min(
          draft.outdated,
          scope_.log.next_change(entry.server, entry.changes.empty() ? request.resource : entry.changes.front().key,
                                 entry.fact, entry.at + 2s));
    draft.is_news = draft.is_news || entry.is_access() || (entry.has(Change::deleted) && entry.phase != Phase::asking);
    draft.begin = std::min(draft.begin, request.sent);
    draft.messages.push_back(message_of(request, label_with_token(request, command_of(run_, entry))));
    if (!is_answer || !exchange.reply) return;
    const std::size_t hop = entry.is_access() || is_quorum ? 1 : add_hops_between_servers(exchange, draft);
    draft.messages.push_back(message_of(story_.trips[*exchange.reply], reply_label_of(run_, entry), hop));
    // A reply that waits for a paused client is read in a later step.
    if (exchange.end == exports::Exchange::End::answered && exchange.life.end - entry.at < 1s)
      draft.replied = std::max(draft.replied, exchange.life.end);
  }

  /// Replication: what servers send each other before the client gets its reply.
  std::size_t add_hops_between_servers(const exports::Exchange& exchange, Step& step) const {
    const Trip &request = story_.trips[exchange.trip], &reply = story_.trips[*exchange.reply];
    if (request.arrivals.empty() || reply.sent - request.sent > 1s) return 1;
    // Of each server, when it last heard of the request, and which hop that begins.
    std::map<ProcessId, std::pair<TrueTime, std::size_t>> reached{{exchange.server, {request.arrivals.front(), 1}}};
    std::map<std::pair<MessageId, ProcessId>, Message> under_way;
    std::set<std::pair<ProcessId, ProcessId>> links;
    std::size_t hops = 1;
    for (std::size_t i = first_fact_at(run_.trace.facts(), request.arrivals.front()); i < reply.sent_fact; ++i) {
      const Fact& fact = run_.trace.facts()[i];
      if (!run_.has_role(fact.peer, Role::node)) continue;
      const auto from = reached.find(fact.process);
      if (fact.kind == FactKind::message_sent && from != reached.end() && fact.at - from->second.first < 5ms)
        under_way[{fact.message, fact.process}] = {fact.process, fact.peer, "", from->second.second, false, i};
      const auto sent = under_way.find({fact.message, fact.peer});
      if (fact.kind != FactKind::message_delivered || sent == under_way.end()) continue;
      if (!links.emplace(fact.peer, fact.process).second) continue;
      step.messages.emplace_back(sent->second).arrives = fact.at;
      reached[fact.process] = {fact.at, sent->second.hop + 1};
      hops = std::max(hops, sent->second.hop + 1);
    }
    return hops;
  }

  void add_messages_of_event(const Entry& entry, Draft& draft) const {
    if (entry.is_copy()) draft.messages.push_back({entry.peer, entry.server, "copy"});
    if (entry.kind == EntryKind::promotion && entry.peer)
      draft.messages.push_back({entry.peer, entry.subject, "promote"});
    if (entry.kind == EntryKind::vote)
      draft.messages.push_back(
          {.from = entry.subject, .to = entry.peer, .label = "vote", .sent = entry.fact, .arrives = TrueTime::max()});
    if (entry.kind != EntryKind::candidacy && entry.kind != EntryKind::late_copy) return;
    const ProcessId sender = entry.kind == EntryKind::candidacy ? entry.subject : entry.peer;
    for (auto trip = std::partition_point(story_.trips.begin(), story_.trips.end(),
                                          [&](auto& one) { return one.sent_fact < entry.fact; });
         trip != story_.trips.end() && trip->sent == entry.at; ++trip)
      if (trip->from == sender &&
          (entry.kind == EntryKind::candidacy ? run_.has_role(trip->to, Role::node) : trip->sent_fact == entry.fact))
        draft.messages.push_back(message_of(*trip, entry.kind == EntryKind::candidacy ? "vote for me" : "copy"));
  }

  /// As the timeline's bar has it, after an acquire or a release.
  std::string state_of_key(const Entry& request) const {
    const picture::Scene& scene = scope_.recording.scene;
    if (run_.service.expiry != RecordExpiry::removed || !request.exchange->reply || request.changes.empty() ||
        request.phase == Phase::inside)
      return "";
    const std::size_t reply = story_.trips[*request.exchange->reply].sent_fact;
    const auto& bars = scene.lane(request.server)->states[static_cast<std::size_t>(StateRow::locks)].items();
    const auto bar = std::partition_point(bars.begin(), bars.end(), [reply](auto& one) { return one.fact < reply; });
    return bar == bars.end() || bar->fact != reply ? "" : scene.state_bars[bar->ref].wordings.front();
  }

  const Scope& scope_;
  const Account& run_;
  const exports::Story& story_;
  std::map<Check, std::size_t> counts_;
};

}  // namespace

std::vector<Draft> account_steps(const Scope& scope) { return StepStager(scope).stage(); }

}  // namespace lockstep::stage
