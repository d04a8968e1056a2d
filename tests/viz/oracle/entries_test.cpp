// Each entry of a run's account against the servers' and clients' own memory, just before and after its instant.
#include <fmt/format.h>

#include <catch2/catch_test_macros.hpp>

#include "lab/analysis/account/vocabulary.hpp"
#include "tests/analysis/faulty_scenarios.hpp"
#include "tests/support/quick.hpp"
#include "tests/viz/oracle/truth.hpp"
#include "tests/viz/story/told_run.hpp"

namespace lockstep::oracle {
namespace {

using account::Entry;
using account::EntryKind;
using account::KeyChange;
using Change = KeyChange::Kind;

struct Tally {
  std::map<std::string, std::size_t> compared, wrong;
  std::string examples;
};

/// Servers count in milliseconds.
bool is_close(std::optional<Duration> a, std::optional<Duration> b) {
  return a && b ? std::chrono::abs(std::max(*a, 0ns) - std::max(*b, 0ns)) <= 1ms : a == b;
}

class EntryComparison {
 public:
  EntryComparison(const picture::Recording& recording, Tally& tally)
      : recording_(recording), run_(recording.account), tally_(tally) {}

  /// Of a long run, some 300 instants that are spread over it. `change` falsifies an entry.
  void compare(const std::function<void(Entry&)>& change = {}) {
    std::map<TrueTime, std::vector<Entry>> by_time;
    for (Entry entry : run_.entries()) {
      if (change) change(entry);
      if (entry.at > TrueTime() && entry.at < recording_.trace().end()) by_time[entry.at].push_back(std::move(entry));
    }
    std::size_t count = 0;
    std::erase_if(by_time, [&count, every = 1 + by_time.size() / 300](const auto&) { return count++ % every != 0; });
    std::set<Instant> instants;
    for (const auto& [at, entries] : by_time) instants.insert({instant(at - 1ns), instant(at)});
    const std::map<Instant, Truth> truths = truth_at(recording_, instants);
    for (const auto& [at, entries] : by_time) {
      before_ = &truths.at(instant(at - 1ns));
      after_ = &truths.at(instant(at));
      instant_ = entries;
      for (const Entry& entry : entries) compare_entry(entry);
    }
  }

 private:
  Instant instant(TrueTime at) const { return {at, recording_.fact_at(at)}; }

  void expect(const std::string& kind, bool holds) {
    ++tally_.compared[kind];
    if (holds) return;
    if (++tally_.wrong[kind] < 6)
      tally_.examples += fmt::format("{}: {} at {} ns: {}\n", recording_.scenario.name, kind, entry_->at.ns(),
                                     clause_of(run_, step_of(run_, {entry_}), account::Viewpoint::moment).words);
  }

  /// Whether an entry of this instant that matches comes before the present one, or after it.
  template <class Matches>
  bool has_other(bool is_later, Matches matches) const {
    const Entry* const first = is_later ? entry_ + 1 : instant_.data();
    return std::any_of(first, is_later ? instant_.data() + instant_.size() : entry_, matches);
  }
  bool key_changes(bool is_later) const {
    return has_other(is_later, [this](const Entry& one) {
      return (one.server == entry_->server && one.lock == entry_->lock && !one.changes.empty()) ||
             (one.subject == entry_->server && (one.is_fault() || one.is_recovery()));
    });
  }
  bool subject_changes(bool is_later) const {
    return has_other(is_later, [this](const Entry& one) {
      return one.subject == entry_->subject && !one.server && one.kind >= EntryKind::grant;
    });
  }

  /// An expired row stays in its table.
  const TrueRecord* record_in(const Truth& truth, ProcessId owner = {}, Duration overdue = 0ns) const {
    for (const TrueRecord& record : truth[entry_->server.value].records)
      if (record.lock == entry_->lock &&
          (run_.service.expiry != RecordExpiry::kept || record.left.value_or(1s) > -overdue) &&
          (!owner || record.owners.empty() || record.owners.contains(owner)))
        return &record;
    return nullptr;
  }
  const TrueHold* hold_in(const Truth& truth) const {
    const std::vector<TrueHold>& holds = truth[entry_->subject.value].holds;
    const auto hold =
        std::find_if(holds.rbegin(), holds.rend(), [this](auto& one) { return one.lock == entry_->lock; });
    return hold == holds.rend() ? nullptr : &*hold;
  }

  void compare_key(const KeyChange& change) {
    // A row of such a lock has a deadline that no server's clock decides.
    if (recording_.trace().expires_by_clients(change.key)) return;
    const bool was_down = (*before_)[entry_->server.value].is_down;
    if (!key_changes(false) && !was_down && &change == entry_->changes.data()) {
      // A replica keeps an expired key until its master deletes it, so a late renewal brings it back.
      if (const TrueProcess& node = (*before_)[entry_->server.value];
          change.kind == Change::retimed && node.role == "replica" && change.left && *change.left < 0ns)
        expect("expired key before", node.expired.contains(entry_->lock));
      else if (change.ends_key() || change.kind == Change::retimed)
        expect("key before", record_in(*before_, change.owner, entry_->is_request() ? 1000h : 1ms) != nullptr);
      if (change.kind == Change::created && !run_.has_leader()) expect("no key before", record_in(*before_) == nullptr);
      if (const TrueRecord* const old = record_in(*before_, change.owner);
          old != nullptr && change.kind == Change::retimed && !run_.has_leader())
        expect("former TTL", is_close(old->left, change.left));
    }
    if (key_changes(true) || std::any_of(&change + 1, entry_->changes.data() + entry_->changes.size(),
                                         [&](auto& one) { return one.key == change.key; }))
      return;
    if (change.ends_key() && change.kind != Change::overwritten) {
      const TrueRecord* const left = record_in(*after_, change.owner);
      // The next in a queue may have the same owner, or none that its value tells.
      if (!run_.has_leader() || left == nullptr || (change.owner && left->owners.size() == 1))
        expect(change.kind == Change::expired ? "expiry" : "end of a key", left == nullptr);
      return;
    }
    if (change.ttl && change.ttl <= 0ns) return;
    const TrueRecord* const record =
        record_in(*after_, change.kind == Change::overwritten ? entry_->subject : change.owner);
    expect("key after", record != nullptr);
    if (record != nullptr) expect("TTL", is_close(record->left, change.ttl));
  }

  void compare_fence() {
    const Resource name = run_.fact_of(*entry_).resource;
    const auto &before = (*before_)[entry_->server.value].fences, &after = (*after_)[entry_->server.value].fences;
    if (!before.contains(name) || after.at(name) == 0 || instant_.size() > 1) return;
    expect("fence", before.at(name) == entry_->highest_token);
    if (entry_->kind != EntryKind::rejection)
      return expect("fence", after.at(name) == std::max(entry_->token, before.at(name)));
    if (entry_->value == static_cast<std::int64_t>(account::Rejection::lower_token))
      expect("fence", entry_->token < before.at(name));
  }

  /// The servers' memory confirms each change of a key, so a vote is such a change whose reply has arrived.
  void compare_votes(const LockDecision& decision) {
    std::set<ProcessId> granted;
    std::size_t earlier = 0;
    TrueTime first_sent = entry_->at;
    const auto own = account::during(run_.of_process(entry_->subject), {TrueTime(), entry_->at});
    std::int64_t round = 0;
    for (const Entry* const one : own)
      if (one->is_request() && one->acquisition == entry_->acquisition && run_.request_of(*one).sent < entry_->at &&
          (decision.is_renewal ? one->phase == Phase::inside : run_.is_lock_request(*one)))
        round = std::max(round, run_.request_of(*one).round);
    if (round == 0) return;
    for (const Entry* const one : own) {
      if (!one->is_request() || one->acquisition != entry_->acquisition || run_.request_of(*one).round != round)
        continue;
      first_sent = std::min(first_sent, run_.request_of(*one).sent);
      if (!one->changes.empty() && one->exchange->end == exports::Exchange::End::answered &&
          one->exchange->life.end <= entry_->at)
        earlier += granted.insert(one->server).second && one->exchange->life.end < entry_->at ? 1U : 0U;
    }
    // A lock that decides at its quorum does not count the further replies of that instant.
    expect("votes", granted.size() == decision.votes ||
                        (!decision.elapsed && earlier <= decision.votes && decision.votes < granted.size()));
    const auto faults = account::during(run_.of_world(), {TrueTime(), entry_->at});
    if (decision.elapsed && std::none_of(faults.begin(), faults.end(), [this](const Entry* one) {
          return one->subject == entry_->subject && (one->is_clock_fault() || one->kind == EntryKind::suspension);
        }))
      expect("elapsed", is_close(entry_->at - first_sent, decision.elapsed));
  }

  void compare_entry(const Entry& entry) {
    using enum EntryKind;
    entry_ = &entry;
    for (const KeyChange& one : entry.changes)
      if (one.key == entry.lock) compare_key(one);
    const TrueProcess &was = (*before_)[entry.subject.value], &is = (*after_)[entry.subject.value];
    if (entry.kind == request && entry.found && entry.answer != account::Answer::queued && !key_changes(true) &&
        !recording_.trace().expires_by_clients(entry.lock))
      expect("found key", record_in(*after_, *entry.found, 1ms) != nullptr);
    if ((entry.kind == read || entry.kind == write) && run_.has_role(entry.server, Role::store) &&
        !has_other(true, [](const Entry& one) { return one.kind == write; }))
      expect("register", (*after_)[entry.server.value].registers.at(run_.fact_of(entry).resource) == entry.value);
    if (entry.is_access() && entry.kind != read) compare_fence();
    if (entry.decision != nullptr && entry.decision->voters > 1) compare_votes(*entry.decision);
    if (subject_changes(true)) return;
    const TrueHold* const hold = hold_in(*after_);
    if (entry.kind == grant || entry.kind == renewal)
      expect("lease", hold != nullptr && is_close(hold->left, entry.length));
    if (entry.kind == grant && entry.peer)
      expect("other holder", !(*after_)[entry.peer.value].holds.empty() || !(*before_)[entry.peer.value].holds.empty());
    if (entry.kind == lease_end) {
      expect("lease end", hold != nullptr && (hold->is_lost || hold->left.value_or(1s) <= 1us));
      if (const TrueHold* const valid = hold_in(*before_); valid != nullptr && !subject_changes(false))
        expect("lease end", valid->left.value_or(1s) >= -1us && !valid->is_lost);
    }
    if (entry.kind == pause || entry.kind == suspension) expect("pause", is.is_paused || entry.length == 0s);
    if (entry.kind == resume) expect("pause", !is.is_paused && (was.is_paused || subject_changes(false)));
    if (entry.kind == crash) expect("crash", is.is_down && (!was.is_down || subject_changes(false)));
    if (entry.kind == restart) expect("crash", !is.is_down && (was.is_down || subject_changes(false)));
    if (entry.kind == clock_jump && !subject_changes(false) && run_.fact_of(entry).kind == FactKind::wall_clock_set)
      expect("clock", std::chrono::abs(is.wall_clock - was.wall_clock - *entry.length) <= 1ms);
    if (entry.kind == promotion && !is.role.empty()) expect("role", is.role == "master");
    if (entry.kind == election && is.term) expect("role", is.role == "leader");
    if (entry.kind == vote && is.term) expect("vote", is.voted_for == entry.peer);
  }

  const picture::Recording& recording_;
  const account::Account& run_;
  Tally& tally_;
  const Truth *before_ = nullptr, *after_ = nullptr;
  std::span<const Entry> instant_;
  const Entry* entry_ = nullptr;
};

void require_true(const Tally& tally) {
  std::string table;
  for (const auto& [kind, count] : tally.compared)
    table += fmt::format("{}: {} of {}\n", kind, tally.wrong.contains(kind) ? tally.wrong.at(kind) : 0, count);
  INFO(tally.examples << table);
  CHECK(tally.wrong.empty());
  for (const char* const kind : {"key before", "TTL", "expiry", "found key", "register", "lease", "lease end", "pause",
                                 "crash", "votes", "elapsed", "fence"})
    CHECK(tally.compared.contains(kind));
}

void compare_generated(int runs) {
  Tally tally;
  testing::FaultyScenarios scenarios;
  for (int done = 0; done < runs;)
    if (std::optional<Scenario> scenario = scenarios.next()) {
      scenario->name = fmt::format("generated {} ({})", ++done, scenario->algorithm.name);
      EntryComparison(*picture::record(std::move(*scenario)), tally).compare();
    }
  require_true(tally);
}

TEST_CASE("each entry of the catalogue's accounts is what the simulator has") {
  Tally tally;
  for (const std::string& name : quick::sample(testing::catalogue_names(), 6))
    EntryComparison(*picture::record(testing::catalogue_scenario(name)), tally).compare();
  require_true(tally);
}

TEST_CASE("so is each entry of generated runs") { compare_generated(quick::or_full(100, 300)); }
TEST_CASE("so is each entry of 3000 generated runs", "[exhaustive]") { compare_generated(3000); }

TEST_CASE("the oracle of entries notices a late expiry, a wrong owner and a wrong TTL") {
  const picture::RecordingPtr recording = picture::record(testing::catalogue_scenario("redlock-clock-jump"));
  const auto wrong_with = [&](const std::function<void(Entry&)>& change) {
    Tally tally;
    EntryComparison(*recording, tally).compare(change);
    return tally.wrong;
  };
  CHECK(wrong_with({}).empty());
  LockDecision fewer;
  CHECK(wrong_with([&fewer](Entry& entry) {
          if (entry.decision == nullptr) return;
          fewer = *entry.decision;
          --fewer.votes;
          entry.decision = &fewer;
        }).contains("votes"));
  CHECK(wrong_with([](Entry& entry) { entry.at += entry.has(Change::expired) ? 2ms : 0ms; }).contains("key before"));
  CHECK(wrong_with([](Entry& entry) { entry.at += entry.has(Change::expired) ? -2ms : 0ms; }).contains("expiry"));
  CHECK(wrong_with([](Entry& entry) {
          for (KeyChange& change : entry.changes) change.owner = entry.server;
        }).contains("key after"));
  CHECK(wrong_with([](Entry& entry) {
          for (KeyChange& change : entry.changes) change.ttl = change.ttl.value_or(0s) + 5ms;
        }).contains("TTL"));
}

}  // namespace
}  // namespace lockstep::oracle
