#include "lab/report/picture/callouts.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "lab/analysis/account/vocabulary.hpp"
#include "lab/analysis/cause/history.hpp"
#include "sim/check/conclusion.hpp"
#include "sim/trace/abbreviated.hpp"
#include "sim/trace/application_facts.hpp"

namespace lockstep::picture {
namespace {

using account::Entry;
using account::EntryKind;

class CalloutFinder {
 public:
  CalloutFinder(const account::Account& run, const Violation* headline)
      : run_(run), trace_(run.trace), story_(run.story), headline_(headline) {}

  std::vector<Callout> find(const Cause& cause) && {
    cause.steps.empty() ? add_faults() : add_steps(cause);
    if (trace_.observed().program_steps()) {
      add_application_steps();
      return std::move(found_);
    }
    add_harm();
    if (headline_ != nullptr && (headline_->check == Check::stuck_lock || headline_->check == Check::starvation))
      add_waiter();
    if (headline_ != nullptr && headline_->check == Check::deadlock) add_waits();
    if (headline_ == nullptr || headline_->check == Check::raft_safety) add_votes();
    if (headline_ == nullptr) add_wake_ups();
    if (cause.steps.empty()) add_rejected_attempts();
    return std::move(found_);
  }

 private:
  static constexpr std::size_t faults_max = 8;

  void add(const Entry& entry, Callout::Tone tone) {
    if (std::any_of(found_.begin(), found_.end(), [&](const Callout& one) { return one.fact == entry.fact; })) return;
    const account::Step step = entry.is_access() ? step_of_event(run_, entry.fact) : step_of(run_, {&entry});
    const bool is_bar = entry.is_fault() && !entry.is_clock_fault();
    found_.push_back({place_of(run_, step),
                      is_bar ? span_of(run_, entry) : TimeSpan{entry.at, entry.at},
                      label_of(run_, step),
                      tone,
                      {},
                      entry.fact});
  }

  /// What no bar shows by itself. A fault of links has a band of its own.
  static bool is_remarkable(const Entry& entry) {
    if (entry.is_fault()) return bool(entry.subject);
    if (entry.kind == EntryKind::request)
      return std::any_of(entry.changes.begin(), entry.changes.end(), [&entry](const account::KeyChange& one) {
        return one.owner && one.owner != entry.subject &&
               (one.kind == account::KeyChange::Kind::deleted || one.shortens_ttl());
      });
    return entry.kind == EntryKind::promotion || entry.has(account::KeyChange::Kind::lost) ||
           entry.has(account::KeyChange::Kind::evicted) ||
           (entry.has(account::KeyChange::Kind::deleted) && !entry.is_copy());
  }

  void add_steps(const Cause& cause) {
    for (const CauseStep& step : cause.steps)
      for (const std::size_t index : step.entries)
        if (const Entry& entry = run_.entries()[index]; is_remarkable(entry) && found_.size() < faults_max) {
          add(entry, Callout::Tone::fault);
          if (!entry.is_fault()) break;  // one lane tells it, whichever servers it happened on
        }
  }

  /// Without a cause: the last ones before the violation, or else all, if they are few.
  void add_faults() {
    constexpr std::size_t few = 3;
    account::Selection faults;
    for (const Entry& entry : run_.entries())
      if (is_remarkable(entry) && (headline_ == nullptr || entry.at <= headline_->at + headline_->lasted))
        faults.push_back(&entry);
    if (headline_ == nullptr && faults.size() > few) return;
    for (const Entry* const entry : std::span(faults).last(std::min(faults.size(), faults_max)))
      add(*entry, Callout::Tone::fault);
  }

  /// Whom a liveness violation keeps waiting.
  void add_waiter() {
    for (const exports::Hold& hold : story_.holds) {
      const TimeSpan wait = hold.wait(story_.end);
      if (hold.resource != headline_->resource || wait.begin > headline_->at ||
          wait.end < headline_->at + headline_->lasted)
        continue;
      const TrueTime middle = headline_->at + headline_->lasted / 3;
      found_.push_back({hold.client,
                        {middle, middle},
                        "waits for " + account::length_text(wait.length()),
                        Callout::Tone::violation});
      return;
    }
  }

  /// The failure, and the last requests with the numbers of the narration.
  void add_application_steps() {
    constexpr std::size_t labelled_max = 100;
    for (const Fact& fact : trace_.facts())
      if (fact.kind == application::fact::failure)
        found_.push_back({fact.process, {fact.at, fact.at}, "fails", Callout::Tone::violation});
      else if (fact.kind == application::fact::fault)
        found_.push_back({fact.process, {fact.at, fact.at}, trace_.payload(fact.value).text()});
    for (const exports::Exchange& exchange :
         std::span(story_.exchanges).last(std::min(labelled_max, story_.exchanges.size()))) {
      const std::string request = trace_.payload(story_.trips[exchange.trip].value).text();
      found_.push_back({exchange.client,
                        {exchange.life.begin, exchange.life.begin},
                        fmt::format("{} {}", exchange.message.value,
                                    abbreviated(request.substr(0, request.find_first_of(" (")), 16)),
                        Callout::Tone::plain});
    }
  }

  /// The first write that corrupts data, or else the first that is rejected, with the access that it loses to.
  void add_harm() {
    if (headline_ == nullptr) return;
    for (const Violation& one : run_.violations)
      if (is_about_data(one.check) && trace_.facts()[one.fact].kind == FactKind::store_written)
        for (const Entry* const write : step_of_event(run_, one.fact).entries)
          return add(*write, Callout::Tone::violation);
    const Entry* accepted = nullptr;
    for (const Entry& entry : run_.entries()) {
      if (entry.kind == EntryKind::write || entry.kind == EntryKind::fence) accepted = &entry;
      if (entry.kind != EntryKind::rejection || entry.at < headline_->at) continue;
      add(entry, Callout::Tone::plain);
      if (accepted != nullptr) add(*accepted, Callout::Tone::plain);
      return;
    }
  }

  /// The cycle of a deadlock.
  void add_waits() {
    const TrueTime at = headline_->at;
    const auto& clients = headline_->clients;
    const auto is_in_cycle = [&](ProcessId id) {
      return std::find(clients.begin(), clients.end(), id) != clients.end();
    };
    for (const exports::Hold& wait : story_.holds) {
      if (!is_in_cycle(wait.client) || wait.asked > at || wait.wait(TrueTime::max()).end <= at) continue;
      for (const exports::Hold& hold : story_.holds)
        if (is_in_cycle(hold.client) && hold.resource == wait.resource && hold.granted && *hold.granted <= at &&
            at <= hold.believed_until)
          found_.push_back({wait.client,
                            {at, at},
                            fmt::format("waits for {}", trace_.name_of(wait.resource)),
                            Callout::Tone::violation,
                            {hold.client}});
    }
  }

  /// Each client's first one that a node had granted.
  void add_rejected_attempts() {
    constexpr std::size_t clients_max = 3;
    std::set<ProcessId> clients;
    for (const Entry& entry : run_.entries())
      if (entry.decision != nullptr && !entry.decision->is_accepted && entry.decision->votes > 0 &&
          clients.size() < clients_max && clients.insert(entry.subject).second)
        found_.push_back(
            {entry.subject, {entry.at, entry.at}, label_of(run_, step_of(run_, {&entry})), Callout::Tone::plain});
  }

  void add_votes() {
    constexpr std::size_t votes_max = 12;
    std::size_t votes = 0;
    for (const Entry* const vote : run_.of_world())
      if (vote->kind == EntryKind::vote && vote->at > TrueTime() && ++votes <= votes_max)
        found_.push_back({vote->subject, {vote->at, vote->at}, "vote", Callout::Tone::plain, {vote->peer}});
  }

  /// A server answers many clients at once that have waited for long.
  void add_wake_ups() {
    constexpr std::size_t herd_min = 3, herds_max = 4;
    std::map<std::pair<TrueTime, ProcessId>, std::vector<ProcessId>> woken;
    for (const exports::Exchange& exchange : story_.exchanges) {
      const exports::Trip& request = story_.trips[exchange.trip];
      if (!exchange.reply || request.arrivals.empty()) continue;
      const TrueTime replied = story_.trips[*exchange.reply].sent;
      if (replied - request.arrivals.front() > 20 * (request.arrivals.front() - request.sent))
        woken[{replied, exchange.server}].push_back(exchange.client);
    }
    std::size_t herds = 0;
    for (auto& [when, clients] : woken)
      if (clients.size() >= herd_min && ++herds <= herds_max)
        found_.push_back({when.second,
                          {when.first, when.first},
                          fmt::format("wakes {}", clients.size()),

                          Callout::Tone::plain,
                          std::move(clients)});
  }

  const account::Account& run_;
  const Trace& trace_;
  const exports::Story& story_;
  const Violation* headline_;
  std::vector<Callout> found_;
};

}  // namespace

std::vector<Callout> callouts_of(const account::Account& run, std::optional<std::size_t> headline, const Cause& cause) {
  return CalloutFinder(run, headline ? &run.violations[*headline] : nullptr).find(cause);
}

}  // namespace lockstep::picture
