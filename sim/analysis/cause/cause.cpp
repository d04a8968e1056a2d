#include "sim/analysis/cause/cause.hpp"

#include "sim/analysis/cause/cause_index.hpp"
#include "sim/trace/raft_facts.hpp"
#include "sim/trace/store_operations.hpp"

namespace lockstep {
namespace exports {
namespace {

/// Finds the acquisitions behind a violation, so that a consequence gets the same cause as the overlap that led to it.
class ViolationCause {
 public:
  ViolationCause(const CauseIndex& run, const Violation& violation)
      : run_(run),
        violation_(violation),
        event_(run.trace.facts()[violation.fact]),
        at_(violation.at),
        span_{at_, at_ + violation.lasted},
        lock_(violation.resource),
        who_(violation.clients.empty() ? ProcessId() : violation.clients.front()),
        whom_(violation.clients.empty() ? ProcessId() : violation.clients.back()) {}

  Cause find() const {
    switch (violation_.check) {
      case Check::lease_overlap:
      case Check::mutual_exclusion:
        return two_holders();
      case Check::stale_write:
      case Check::lost_update:
      case Check::oversold:
        return bad_write();
      case Check::foreign_release:
        return foreign_release();
      case Check::token_order:
        return token_order();
      case Check::stuck_lock:
        return cause_of_stuck_lock(run_, violation_);
      case Check::starvation:
        return starvation();
      case Check::deadlock:
        if (who_ == whom_)
          return because(Mechanism::not_reentrant, "{who} tried to acquire {resource} at {at} while holding it");
        return because(
            Mechanism::lock_order,
            "{group} acquired their locks in different orders, and each held one while waiting for the next");
      case Check::ran_twice:
        return violation_.which == ViolationCase::sequential ? rerun() : two_holders();
      case Check::never_ran:
        return never_ran();
      case Check::raft_safety:
        return raft();
      default:
        return unknown();
    }
  }

 private:
  Evidence evidence(std::string_view pattern) const {
    return {.pattern = pattern, .who = who_, .whom = whom_, .group = violation_.clients, .at = at_, .resource = lock_};
  }
  Cause because(Mechanism mechanism, std::string_view pattern) const { return {mechanism, {evidence(pattern)}}; }

  Cause unknown() const {
    Cause cause = because(Mechanism::unknown, "{detail}");
    cause.evidence.front().detail = violation_.text.substr(0, violation_.text.find_last_not_of('.') + 1);
    return cause;
  }

  /// The client is in a critical section that it entered after a failed acquire.
  std::optional<Cause> without_lock(ProcessId client, TrueTime at) const {
    const auto is_own = [client](const Fact& fact) { return fact.process == client; };
    const Fact* entry = run_.last(FactKind::entered_without_lock, at, is_own);
    if (entry == nullptr) return std::nullopt;
    for (const Fact* exit : run_.events(FactKind::left_without_lock, {entry->at, at - 1ns}))
      if (exit->acquisition == entry->acquisition) return std::nullopt;
    return Cause{Mechanism::without_lock,
                 {{.pattern = "{who} failed to acquire {resource} at {at} and entered the critical section anyway",
                   .who = client,
                   .at = entry->at,
                   .resource = entry->resource}}};
  }

  Cause overlap(const Hold& one, const Hold& other) const {
    return cause_of_overlap(run_, one, other, std::max(*one.granted, *other.granted));
  }

  Cause two_holders() const {
    if (violation_.which == ViolationCase::without_lock)
      for (const ProcessId client : violation_.clients)
        if (std::optional<Cause> cause = without_lock(client, at_)) return *cause;
    const Hold* one = holding(who_);
    const Hold* other = holding(whom_);
    return one != nullptr && other != nullptr ? overlap(*one, *other) : unknown();
  }

  /// Of a reentrant lock, the outermost acquisition.
  const Hold* holding(ProcessId client) const {
    const Hold* latest = run_.last_grant(client, lock_, at_);
    if (latest == nullptr || latest->believed_until >= at_) return latest;
    for (const Hold* hold : run_.holders(lock_, {at_, at_}))
      if (hold->client == client) return hold;
    return latest;
  }

  const Hold* granted_hold(const Fact* access) const {
    const Hold* hold = access == nullptr ? nullptr : run_.hold(access->acquisition);
    return hold != nullptr && hold->granted ? hold : nullptr;
  }

  /// A write that the store applied after its sender had left the critical section and another client had entered.
  std::optional<Cause> delayed(const Fact& write) const {
    const Hold* hold = granted_hold(&write);
    if (hold == nullptr || write.at <= hold->believed_until) return std::nullopt;
    const auto holders = run_.holders(hold->resource, {hold->believed_until, write.at});
    if (std::all_of(holders.begin(), holders.end(), [&](const Hold* next) { return next->client == write.peer; }))
      return std::nullopt;
    for (const Fact* sent : run_.sent_by(write.peer, hold->belief()))
      if (sent->message == write.message)
        return Cause{Mechanism::delayed_write,
                     {{.pattern = "{who} sent a write at {at}, and it was in flight for {length}",
                       .who = write.peer,
                       .at = sent->at,
                       .length = write.at - sent->at}}};
    return std::nullopt;
  }

  Cause bad_write() const {
    const bool is_stale = violation_.check == Check::stale_write;
    const Fact* rival = is_stale ? nullptr : run_.last(FactKind::store_written, at_, [this](const Fact& write) {
      return write.process == event_.process && write.resource == event_.resource && write.peer != who_ &&
             write.operation != store::op::raise_fence;
    });
    const Hold* own = granted_hold(&event_);
    const Hold* other = is_stale ? run_.last_grant(whom_, lock_, at_) : granted_hold(rival);
    const bool same_lock = own != nullptr && other != nullptr && own->resource == other->resource;
    if (same_lock && *own->granted < other->believed_until && *other->granted < own->believed_until) {
      if (own->others_max == 0 || other->others_max == 0) return overlap(*own, *other);
      return {Mechanism::unprotected_access,
              {{.pattern = "{who} and {whom} both wrote under a shared lock",
                .who = who_,
                .whom = other->client,
                .at = at_}}};
    }
    for (const Fact* write : {&event_, rival}) {
      if (write == nullptr) continue;
      if (std::optional<Cause> cause = delayed(*write)) return *cause;
      if (std::optional<Cause> cause = without_lock(write->peer, write->at)) return *cause;
      if (granted_hold(write) == nullptr)
        return {Mechanism::unprotected_access,
                {{.pattern = "{who} wrote {resource} at {at} without holding a lock",
                  .who = write->peer,
                  .at = write->at,
                  .resource = write->resource}}};
    }
    if (is_stale) return same_lock ? overlap(*own, *other) : unknown();
    if (other != nullptr && !same_lock)
      return {Mechanism::unprotected_access,
              {{.pattern = "{who} and {whom} wrote {resource} under different locks",
                .who = who_,
                .whom = other->client,
                .at = at_,
                .resource = lock_}}};
    return because(Mechanism::unprotected_access,
                   "{who} wrote {resource} at {at} without having checked its value in the same critical section");
  }

  Cause foreign_release() const {
    const bool deleted = event_.kind == FactKind::key_deleted;
    Evidence act =
        evidence(deleted ? " deleted {whom}'s key on {group} at {at}" : " renewed {whom}'s key on {group} at {at}");
    act.group = {event_.process};
    return cause_of_foreign_act(run_, deleted ? Mechanism::foreign_delete : Mechanism::foreign_renewal, act);
  }

  Cause token_order() const {
    const Hold* own = granted_hold(&event_);
    const Hold* earlier = run_.last_grant(whom_, lock_, who_ == whom_ ? at_ - 1ns : at_);
    if (own == nullptr || earlier == nullptr) return unknown();
    if (run_.taken_at(*own) < run_.taken_at(*earlier)) return overlap(*own, *earlier);
    Evidence token = evidence(", and {who} received fencing token {count}, no larger than {whom}'s earlier one");
    token.count = own->fencing_token;

    const Fact* restart = run_.last(FactKind::restarted, at_, [this](const Fact& fact) {
      return run_.has_role(fact.process, Role::node) && (fact.outcome == Outcome::no || fact.value == 1);
    });
    const Fact* promotion = run_.last(FactKind::role_changed, at_, [](const Fact& fact) { return fact.value == 1; });
    if (restart != nullptr)
      return {Mechanism::lost_in_restart,
              {{.pattern = "{who} restarted at {at} without its latest token counter",
                .who = restart->process,
                .at = restart->at},
               token}};
    if (promotion != nullptr && promotion->at >= run_.story.holds.front().asked)
      return {Mechanism::failover,
              {{.pattern = "{who} became master at {at} without the latest token counter",
                .who = promotion->process,
                .at = promotion->at},
               token}};
    if (const Fact* eviction = run_.last(FactKind::key_evicted, at_, [](const Fact&) { return true; }))
      return {Mechanism::evicted,
              {{.pattern = "{who} evicted {resource} at {at}",
                .who = eviction->process,
                .at = eviction->at,
                .resource = eviction->resource},
               token}};
    return {Mechanism::unordered_tokens, {evidence("the tokens do not come from one increasing counter"), token}};
  }

  Cause starvation() const {
    const auto dominates = [this](const Disturbance& fault) { return fault.overlap * 2 > span_.length(); };
    if (const Disturbance pause = run_.pause_of(who_, span_); dominates(pause))
      return {Mechanism::paused_client, {pause.evidence, evidence(", while acquiring the lock")}};
    if (const Disturbance cut = run_.network_fault(who_, span_); dominates(cut))
      return {Mechanism::waiter_cut_off, {cut.evidence, evidence(", while {whom} held the lock")}};
    Duration held{0};
    for (const Hold* hold : run_.holders(lock_, span_)) {
      const Duration part = std::min(hold->believed_until, span_.end) - std::max(*hold->granted, at_);
      held += part;
      if (part * 2 <= span_.length()) continue;
      if (const Disturbance pause = run_.pause_of(hold->client, span_); dominates(pause))
        return {Mechanism::paused_client, {pause.evidence, evidence(", while holding the lock that {who} waited for")}};
      return {Mechanism::held_too_long,
              {{.pattern = "{who} held the lock from {at} to {until}, while {whom} waited",
                .who = hold->client,
                .whom = who_,
                .at = *hold->granted,
                .until = hold->believed_until}}};
    }
    if (held * 2 < span_.length()) {
      Violation mostly_free = violation_;
      mostly_free.clients = {who_};
      if (Cause cause = cause_of_stuck_lock(run_, mostly_free); cause.mechanism == Mechanism::crashed_holder ||
                                                                cause.mechanism == Mechanism::servers_unavailable ||
                                                                cause.mechanism == Mechanism::no_retry)
        return cause;
    }
    return because(Mechanism::overtaken, "other clients, first {whom}, acquired the lock ahead of {who}");
  }

  Cause rerun() const {
    Cause cause =
        because(Mechanism::rerun_after_release, "{who} had finished the job, and the lock was free again when {whom}");
    run_.add_clock_offset(whom_, at_, cause);
    cause.evidence.push_back(evidence(" acquired it for the same job at {at}"));
    return cause;
  }

  Cause never_ran() const {
    if (violation_.which == ViolationCase::skipped)
      return because(Mechanism::job_skipped, "an earlier job still held {resource} when the job was due at {at}");
    if (violation_.which == ViolationCase::unfinished) {
      const Condition* crash = run_.condition(who_, Condition::Trouble::crashed, span_);
      Cause cause = because(Mechanism::job_unfinished, crash != nullptr ? "{who} crashed" : "{who} gave up its lock");
      cause.evidence.push_back(evidence(" during the job due at {at}, and no worker ran it again"));
      return cause;
    }
    const TimeSpan due{at_, at_ + 1s};
    const Evidence missed = evidence("no worker started the job due at {at}");
    if (const Disturbance servers = run_.server_fault(due))
      return {Mechanism::servers_unavailable, {servers.evidence, missed}};
    for (const KeyLease* key : run_.keys(lock_, due)) {
      const ProcessId owner = run_.owner_of(*key);
      const Evidence remained{.pattern = "{who}'s key remained on {whom} from {at} to {until}",
                              .who = owner,
                              .whom = key->node,
                              .at = key->life.begin,
                              .until = key->life.end};
      if (const Condition* crash = run_.condition(owner, Condition::Trouble::crashed, {key->life.begin, due.end}))
        return {Mechanism::crashed_holder,
                {{.pattern = "{who} crashed at {at}", .who = owner, .at = crash->span.begin}, remained, missed}};
      if (key->life.end > due.end) return {Mechanism::orphaned_key, {remained, missed}};
    }
    for (const Condition* condition : run_.conditions(due))
      if (const Disturbance pause = run_.pause_of(condition->process, due);
          pause && run_.has_role(condition->process, Role::client))
        return {Mechanism::paused_client, {pause.evidence, missed}};
    return {Mechanism::job_not_started, {missed}};
  }

  /// The last commit of an entry that no majority had appended.
  std::optional<Evidence> minority_commit(std::int64_t nodes) const {
    std::map<std::int64_t, std::map<ProcessId, std::int64_t>> terms;  // by log index and server
    std::optional<Evidence> found;
    for (std::size_t i = 0; i <= violation_.fact; ++i) {
      const Fact& fact = run_.trace.facts()[i];
      if (fact.kind == raft::fact::entry_appended) terms[fact.value][fact.process] = fact.extra;
      if (fact.kind != raft::fact::entries_committed) continue;
      auto& copies = terms[fact.value];
      const std::int64_t term = copies[fact.process];
      const std::int64_t count =
          std::count_if(copies.begin(), copies.end(), [term](const auto& copy) { return copy.second == term; });
      if (count * 2 <= nodes)
        found = {.pattern = "{who} committed an entry at {at} that only {count} of {total} servers had",
                 .who = fact.process,
                 .at = fact.at,
                 .count = count,
                 .total = nodes};
    }
    return found;
  }

  Cause raft() const {
    Evidence breach = unknown().evidence.front();
    if (breach.detail.starts_with('V')) breach.detail.front() = 'v';
    if (const Fact* loss = run_.last(FactKind::memory_lost, at_,
                                     [this](const Fact& fact) { return run_.has_role(fact.process, Role::node); }))
      return {
          Mechanism::raft_state_lost,
          {{.pattern = "{who} lost its Raft log and its vote at {at}", .who = loss->process, .at = loss->at}, breach}};
    std::map<std::pair<ProcessId, std::int64_t>, ProcessId> votes;
    for (const Fact* vote : run_.events(FactKind::vote_granted, {TrueTime(), at_}))
      if (const ProcessId first = votes.try_emplace({vote->process, vote->value}, vote->peer).first->second;
          first != vote->peer)
        return {Mechanism::raft_double_vote,
                {{.pattern = "{who} voted for both {group} in term {count}",
                  .who = vote->process,
                  .group = {first, vote->peer},
                  .at = vote->at,
                  .count = vote->value},
                 breach}};
    const std::int64_t nodes = std::count_if(run_.trace.processes().begin(), run_.trace.processes().end(),
                                             [&](const ProcessInfo& each) { return each.role == Role::node; });
    if (const Fact* election = run_.last(FactKind::elected, at_, [nodes](const Fact& fact) {
          return fact.at > TrueTime() && fact.extra * 2 <= nodes;
        }))
      return {Mechanism::raft_minority_leader,
              {{.pattern = "{who} became leader at {at} with {count} of {total} votes",
                .who = election->process,
                .at = election->at,
                .count = election->extra,
                .total = nodes},
               breach}};
    if (std::optional<Evidence> commit = minority_commit(nodes))
      return {Mechanism::raft_log_conflict, {*commit, breach}};
    if (event_.kind != FactKind::elected) return {Mechanism::raft_log_conflict, {breach}};
    return {who_ == whom_ ? Mechanism::raft_stale_leader : Mechanism::raft_double_vote, {breach}};
  }

  const CauseIndex& run_;
  const Violation& violation_;
  const Fact& event_;
  TrueTime at_;
  TimeSpan span_;
  Resource lock_;
  ProcessId who_, whom_;
};

}  // namespace
}  // namespace exports

std::vector<Cause> causes_of(const Trace& trace, const exports::Story& story, std::span<const Violation> violations) {
  const exports::CauseIndex run(trace, story);
  std::vector<Cause> causes;
  for (const Violation& violation : violations) causes.push_back(exports::ViolationCause(run, violation).find());
  return causes;
}

Cause cause_of(const Trace& trace, const exports::Story& story, const Violation& violation) {
  return causes_of(trace, story, {&violation, 1}).front();
}

std::optional<std::size_t> headline_violation(std::span<const Violation> violations) {
  if (violations.empty()) return std::nullopt;
  const auto first = std::find_if(violations.begin(), violations.end(),
                                  [&](const Violation& each) { return each.check == Check::mutual_exclusion; });
  return first == violations.end() ? 0 : static_cast<std::size_t>(first - violations.begin());
}

}  // namespace lockstep
