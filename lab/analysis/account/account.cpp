#include "lab/analysis/account/account.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <tuple>

#include "lab/analysis/account/derivation.hpp"
#include "sim/kernel/assert.hpp"
#include "sim/services/list/words.hpp"

namespace lockstep::account {
namespace {

/// The last event up to `at`; 0 before the first.
std::size_t fact_at(const Trace& trace, TrueTime at) {
  const std::span<const Fact> facts = trace.facts();
  const auto later = std::partition_point(facts.begin(), facts.end(), [at](const Fact& one) { return one.at <= at; });
  return std::max<std::size_t>(static_cast<std::size_t>(later - facts.begin()), 1) - 1;
}

const ServiceWords& service_in(const Trace& trace) {
  static constexpr ServiceWords none{};
  const ServiceWords* const words = service_words_of(trace);
  return words == nullptr ? none : *words;
}

/// The keys that count fencing tokens. They outlive every holder, and no grant depends on them.
std::set<Resource> token_counters(const Account& run) {
  std::set<Resource> counters;
  for (const exports::KeyLease& key : run.story.other_keys)
    if (const Acquisition* const call = run.history.find(key.acquisition);
        call != nullptr && call->fencing && call->fencing.value == key.token)
      counters.insert(key.resource);
  return counters;
}

}  // namespace

Entry entry_at(const Account& run, EntryKind kind, std::size_t fact) {
  const Fact& event = run.trace.facts()[fact];
  return {.kind = kind,
          .at = event.at,
          .fact = fact,
          .subject = event.process,
          .lock = run.history.is_lock(event.resource) ? event.resource : Resource(),
          .acquisition = event.acquisition};
}

Entry deadline_at(const Account& run, EntryKind kind, TrueTime at, bool is_after) {
  return {.kind = kind, .at = at, .fact = fact_at(run.trace, is_after ? at : at - 1ns), .is_deadline = true};
}

Moment onset_of(const Trace& trace, const History& history, const Bounds& bounds, const Violation& violation) {
  const auto after = [&](Duration wait) {
    const TrueTime at = violation.at + std::min(wait, violation.lasted);
    return Moment{at, fact_at(trace, at - 1ns)};
  };
  if (violation.check == Check::stuck_lock) return after(bounds.stuck_lock);
  if (violation.check == Check::starvation) return after(bounds.starvation);
  if (violation.check == Check::never_ran) return after(violation.lasted);
  const std::size_t index = std::min(violation.fact, trace.facts().size() - 1);
  const Fact& fact = trace.facts()[index];
  // The earlier of two grants may learn its token later.
  if (violation.check == Check::token_order)
    for (const Acquisition& call : history.acquisitions())
      if (call.client == violation.clients.back() && call.resource == violation.resource &&
          call.started.at <= violation.at && call.granted &&
          static_cast<std::int64_t>(call.fencing.value) >= fact.extra)
        return call.granted.at > violation.at ? call.granted : Moment{fact.at, index};
  if (violation.lasted > 0s && fact.at != violation.at) return {violation.at, fact_at(trace, violation.at)};
  return {fact.at, index};
}

Account::Account(const Trace& of, const History& its_history, const exports::Story& its_story,
                 std::span<const Violation> its_violations, const Bounds& bounds)
    : trace(of),
      history(its_history),
      story(its_story),
      violations(its_violations),
      service(service_in(of)),
      record(record_words_of(of)) {
  std::vector<Entry> all;
  all.reserve(story.exchanges.size() + 4 * story.holds.size());
  add_world(*this, all);
  add_requests(*this, all);
  add_clients(*this, all);
  // A crowd has far more violations than other entries, so each of theirs is made once, in its place.
  using Place = std::tuple<TrueTime, std::size_t, std::size_t>;  // time, event and number
  std::vector<Place> order;
  order.reserve(all.size() + violations.size());
  for (const Entry& entry : all) order.emplace_back(entry.at, entry.fact, order.size());
  for (const Violation& violation : violations) {
    const Moment onset = onset_of(trace, history, bounds, violation);
    order.emplace_back(onset.at, onset.fact, order.size());
  }
  std::stable_sort(order.begin(), order.end());  // which merges, and so profits from their order
  entries_.reserve(order.size());
  for (const auto& [at, fact, number] : order) {
    if (number < all.size()) {
      entries_.push_back(std::move(all[number]));
      continue;
    }
    const Violation& violation = violations[number - all.size()];
    entries_.push_back({.kind = EntryKind::violation,
                        .at = at,
                        .fact = fact,
                        .lock = history.is_lock(violation.resource) ? violation.resource : Resource(),
                        .is_deadline = trace.facts()[fact].at != at,
                        .violation = &violation});
  }
  index();
}

void Account::index() {
  by_process_.resize(trace.processes().size() + 1);
  by_lock_.resize(trace.resource_count() + 1);
  oldest_keys_.resize(by_lock_.size());
  of_violations_.resize(violations.size());
  answers_.resize(story.exchanges.size());
  const std::set<Resource> counters = token_counters(*this);
  using Place = std::pair<ProcessId, Resource>;
  std::map<Resource, std::map<Place, const Entry*>> keys;  // by lock
  for (const Entry& entry : entries_) {
    if (entry.subject || entry.kind == EntryKind::job_due) by_process_[entry.subject.value].push_back(&entry);
    if (entry.is_request() && entry.answer >= Answer::error)
      answers_[static_cast<std::size_t>(entry.exchange - story.exchanges.data())] = &entry;
    if (entry.violation != nullptr)
      of_violations_[static_cast<std::size_t>(entry.violation - violations.data())] = &entry;
    else if (entry.kind >= EntryKind::pause)
      world_.push_back(&entry);
    // A server that is down refuses nobody.
    if (entry.kind == EntryKind::crash && !has_leader())
      for (auto& [lock, of_lock] : keys)
        std::erase_if(of_lock, [&entry](const auto& key) { return key.first.first == entry.subject; });
    if (!entry.lock || (entry.changes.empty() && entry.kind != EntryKind::grant)) continue;
    std::map<Place, const Entry*>& present = keys[entry.lock];
    for (const KeyChange& change : entry.changes) {
      const Place place(has_leader() ? ProcessId() : entry.server, change.key);
      if (change.ends_key()) present.erase(place);
      if (change.begins_key() && change.kind != KeyChange::Kind::copied && !counters.contains(change.key))
        present[place] = &entry;
    }
    const Entry* oldest = nullptr;
    for (const auto& [place, first] : present) oldest = oldest == nullptr ? first : std::min(oldest, first);
    by_lock_[entry.lock.value].push_back(&entry);
    oldest_keys_[entry.lock.value].push_back(oldest);
  }
}

const Entry& Account::entry_of(const Violation& violation) const {
  if (std::less_equal()(violations.data(), &violation) && std::less()(&violation, std::to_address(violations.end())))
    return *of_violations_[static_cast<std::size_t>(&violation - violations.data())];
  // A copy. They are in order of time.
  const auto first = std::partition_point(violations.begin(), violations.end(),
                                          [&violation](const Violation& one) { return one.at < violation.at; });
  const auto same = std::find_if(first, violations.end(), [&violation](const Violation& one) {
    return one.check == violation.check && one.at == violation.at && one.fact == violation.fact &&
           one.clients == violation.clients;
  });
  SIM_ASSERT(same != violations.end(), "the violation is one of this run");
  return *of_violations_[static_cast<std::size_t>(same - violations.begin())];
}

const Entry& Account::since_clean_state(Resource lock, const Entry& entry) const {
  const Selection& all = of_lock(lock);
  const auto earlier = static_cast<std::size_t>(std::lower_bound(all.begin(), all.end(), &entry) - all.begin());
  const Entry* const oldest = earlier == 0 ? nullptr : oldest_keys_[lock.value][earlier - 1];
  return oldest == nullptr ? entries_[static_cast<std::size_t>(&entry - entries_.data())] : *oldest;
}

const exports::Narrator& Account::narrator() const {
  std::call_once(makes_narrator_, [this] { narrator_.emplace(trace); });
  return *narrator_;
}

bool Account::is_scripted(const Entry& entry) const {
  return entry.is_request() && words_of(request_of(entry).operation).has_payload && request_of(entry).value != 0;
}

bool Account::is_lock_request(const Entry& entry) const {
  return entry.is_request() && words_of(request_of(entry).operation).use == Use::locking;
}

bool is_in_critical_section(const Account& run, const Entry& fault) {
  const Selection& own = run.of_process(fault.subject);
  const auto grant =
      std::find_if(std::make_reverse_iterator(std::lower_bound(own.begin(), own.end(), &fault)), own.rend(),
                   [](const Entry* one) { return one->kind == EntryKind::grant || one->kind == EntryKind::crash; });
  return grant != own.rend() && (*grant)->kind == EntryKind::grant &&
         run.history.find((*grant)->acquisition)->phase_after(fault.fact - 1) == Phase::inside;
}

std::span<const Entry* const> during(const Selection& entries, TimeSpan span) {
  const auto begin =
      std::partition_point(entries.begin(), entries.end(), [&](const Entry* one) { return one->at < span.begin; });
  return {begin, std::partition_point(begin, entries.end(), [&](const Entry* one) { return one->at <= span.end; })};
}

}  // namespace lockstep::account
