// What happened around the locks: faults, wrong clocks, and changes in groups of servers.
#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "lab/analysis/account/derivation.hpp"
#include "sim/services/list/words.hpp"
#include "sim/trace/raft_facts.hpp"

namespace lockstep::account {
namespace {

using Trouble = exports::Condition::Trouble;

class WorldReader {
 public:
  WorldReader(const Account& run, std::vector<Entry>& entries)
      : run_(run), story_(run.story), facts_(run.trace.facts()), entries_(entries) {}

  void read() {
    for (const exports::Condition& condition : story_.conditions) add_condition(condition);
    for (const exports::Cut& cut : story_.cuts) {
      add_link_fault(EntryKind::partition, cut, FactKind::link_cut).cut = &cut;
      if (!cut.lasts) add_at(EntryKind::partition_end, cut.span.end, FactKind::link_healed).cut = &cut;
    }
    for (const exports::LinkChange& change : story_.link_changes) {
      add_link_fault(EntryKind::link_change, change, FactKind::link_changed).link_change = &change;
      if (!change.lasts && !is_drop(change))
        add_at(EntryKind::link_change_end, change.span.end, FactKind::link_changed).link_change = &change;
    }
    add_clocks();
    for (std::size_t i = 0; i < facts_.size(); ++i) take(facts_[i], i);
  }

 private:
  Entry& add(EntryKind kind, std::size_t fact) { return entries_.emplace_back(entry_at(run_, kind, fact)); }

  /// The last such event of that instant.
  std::optional<std::size_t> find(TrueTime at, FactKind kind, ProcessId process = {}) const {
    std::optional<std::size_t> found;
    for (auto fact = std::partition_point(facts_.begin(), facts_.end(), [at](const Fact& one) { return one.at < at; });
         fact != facts_.end() && fact->at == at; ++fact)
      if (fact->kind == kind && (!process || fact->process == process))
        found = static_cast<std::size_t>(fact - facts_.begin());
    return found;
  }

  Entry& add_at(EntryKind kind, TrueTime at, FactKind event, ProcessId process = {}) {
    const std::optional<std::size_t> fact = find(at, event, process);
    Entry& entry = fact ? add(kind, *fact) : entries_.emplace_back(deadline_at(run_, kind, at, true));
    entry.subject = process;
    return entry;
  }

  template <class Fault>
  Entry& add_link_fault(EntryKind kind, const Fault& fault, FactKind event) {
    Entry& entry = add_at(kind, fault.span.begin, event);
    if (!fault.lasts) entry.length = fault.span.length();
    return entry;
  }

  void add_condition(const exports::Condition& condition) {
    // A server that waits for another one has no fault.
    if (condition.kind == Trouble::occupied && facts_[condition.fact].peer) return;
    Entry& entry = add(condition.kind == Trouble::stopped     ? EntryKind::pause
                       : condition.kind == Trouble::suspended ? EntryKind::suspension
                       : condition.kind == Trouble::crashed   ? EntryKind::crash
                       : condition.kind == Trouble::slowed    ? EntryKind::slowdown
                                                              : EntryKind::slow_command,
                       condition.fact);
    if (!condition.lasts) entry.length = condition.span.length();
    if (condition.kind == Trouble::slowed) entry.value = condition.factor;
  }

  void add_clocks() {
    for (const exports::ClockOffset& offset : story_.clock_offsets)
      add_at(EntryKind::clock_offset, offset.at, FactKind::wall_clock_set, offset.process).length = offset.by;
    const auto event_of = [](ClockKind clock) {
      return clock == ClockKind::wall ? FactKind::wall_clock_set : FactKind::monotonic_clock_set;
    };
    for (const exports::ClockStep& step : story_.clock_steps)
      add_at(EntryKind::clock_jump, step.at, event_of(step.clock), step.process).length = step.by;
    // One oscillator drives both clocks of a process.
    std::set<std::tuple<ProcessId, TrueTime, std::int64_t>> rates;
    for (const exports::ClockRate& rate : story_.clock_rates)
      if (rates.emplace(rate.process, rate.at, rate.ppb).second)
        add_at(EntryKind::clock_rate, rate.at, event_of(rate.clock), rate.process).value = rate.ppb;
  }

  void take(const Fact& fact, std::size_t index) {
    if (fact.kind == raft::fact::election_started) {
      add(EntryKind::candidacy, index).value =
          ++candidates_[fact.token] == 1 && candidates_[fact.token - 1] > 1 ? 1 : 0;
      return;
    }
    switch (fact.kind) {
      case FactKind::resumed:
        add(EntryKind::resume, index);
        return;
      case FactKind::cancelled: {
        Entry& entry = add(EntryKind::cancellation, index);
        entry.value = fact.value;
        entry.length = 0s;
        return;
      }
      case FactKind::restarted:
        add(EntryKind::restart, index).value = find(fact.at, FactKind::memory_lost, fact.process) ? 1
                                               : fact.value == 1                                  ? 2
                                                                                                  : 0;
        return;
      case FactKind::vote_granted:
        if (fact.peer != fact.process) add(EntryKind::vote, index).peer = fact.peer;
        return;
      case FactKind::elected:
        candidates_.erase(static_cast<std::uint64_t>(fact.value));
        if (fact.at > TrueTime()) add(EntryKind::election, index).value = fact.extra;
        return;
      case FactKind::role_changed:
        return take_role(fact, index);
      case FactKind::declared_down:  // by one monitor after another
        if (down_.insert(fact.peer).second) add(EntryKind::server_event, index).peer = fact.peer;
        return;
      case FactKind::found_well:
        if (down_.erase(fact.peer) > 0) add(EntryKind::server_event, index).peer = fact.peer;
        return;
      default:
        break;
    }
    const FactWords& words = words_of(fact.kind);
    if (words.sentence.empty() || (fact.resource && !run_.history.is_lock(fact.resource))) return;
    if (!words.is_once || told_.emplace(fact.kind, fact.process, fact.peer).second)
      add(EntryKind::server_event, index).peer = fact.peer;
  }

  void take_role(const Fact& fact, std::size_t index) {
    const auto [role, is_first] = masters_.try_emplace(fact.process);
    const ProcessId master = std::exchange(role->second, fact.value == 1 ? fact.process : fact.peer);
    if (fact.at == TrueTime()) return;  // that is how it was set up
    if (fact.value != 1) {
      if (master == fact.process && fact.peer) add(EntryKind::demotion, index).peer = fact.peer;
      return;
    }
    Entry& entry = add(EntryKind::promotion, index);
    if (const std::optional<std::size_t> order = find(fact.at, FactKind::message_delivered, fact.process);
        order && run_.has_role(facts_[*order].peer, Role::monitor))
      entry.peer = facts_[*order].peer;
    const auto is_there = [&fact](const exports::KeyLease& key, ProcessId server) {
      return key.node == server && key.life.begin <= fact.at && fact.at < key.life.end;
    };
    for (const exports::KeyLease& key : story_.keys) {
      const Acquisition* const holder = run_.history.find(key.acquisition);
      const auto has_key = [&](auto matches) {
        return std::any_of(story_.keys.begin(), story_.keys.end(),
                           [&](const exports::KeyLease& one) { return one.resource == key.resource && matches(one); });
      };
      // It serves this lock if it has a key of it at some time.
      if (holder == nullptr || holder->phase_after(index) != Phase::inside ||
          !has_key([&](auto& one) { return one.node == fact.process; }) ||
          has_key([&](auto& copy) { return is_there(copy, fact.process) && copy.token == key.token; }))
        continue;
      entry.found = key.client;
      entry.lock = key.lock;
    }
  }

  const Account& run_;
  const exports::Story& story_;
  std::span<const Fact> facts_;
  std::vector<Entry>& entries_;
  std::map<std::uint64_t, std::size_t> candidates_;  // by term, until it has a leader
  std::map<ProcessId, ProcessId> masters_;           // of each node; a master's is itself
  std::set<ProcessId> down_;
  std::set<std::tuple<FactKind, ProcessId, ProcessId>> told_;
};

}  // namespace

void add_world(const Account& run, std::vector<Entry>& entries) { WorldReader(run, entries).read(); }

}  // namespace lockstep::account
