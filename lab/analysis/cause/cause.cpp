#include "lab/analysis/cause/cause.hpp"

#include "lab/analysis/cause/cause_index.hpp"
#include "lab/analysis/cause/events.hpp"
#include "sim/check/client_crash.hpp"
#include "sim/kernel/assert.hpp"
#include "sim/services/list/words.hpp"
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
        return cause_of_token_order(run_, violation_).value_or(unknown());
      case Check::stuck_lock:
        return cause_of_stuck_lock(run_, violation_);
      case Check::starvation:
        return starvation();
      case Check::deadlock:
        if (violation_.which == ViolationCase::no_permit)
          return because(Mechanism::permits_exhausted,
                         "no permit of {resource} was left at {at}, and {group} waited without releasing anything");
        if (who_ == whom_)
          return because(Mechanism::not_reentrant, "{who} tried to acquire {resource} at {at} while holding it");
        return because(
            Mechanism::lock_order,
            "{group} acquired their locks in different orders, and each held one while waiting for the next");
      case Check::ran_twice:
        return violation_.which == ViolationCase::sequential ? with_timers(rerun()) : two_holders();
      case Check::never_ran:
        return with_timers(never_ran());
      case Check::raft_safety:
        return raft();
      default:
        return is_client_crash(violation_.check) ? Cause{Mechanism::uncaught_exception, unknown().evidence} : unknown();
    }
  }

 private:
  Evidence evidence(std::string_view pattern) const {
    Evidence one{
        .pattern = pattern, .who = who_, .whom = whom_, .group = violation_.clients, .at = at_, .resource = lock_};
    if (violation_.check == Check::never_ran) one.event = FactKind::job_due;
    return one;
  }
  Cause because(Mechanism mechanism, std::string_view pattern) const { return {mechanism, {evidence(pattern)}}; }

  Cause unknown() const {
    Cause cause = because(Mechanism::unknown, "{detail}");
    cause.evidence.front().detail = violation_.text.substr(0, violation_.text.find_last_not_of('.') + 1);
    if (event_.at == at_) cause.evidence.front().event = event_.kind;
    return cause;
  }

  /// The client is in a critical section that it entered after a failed acquire.
  std::optional<Cause> without_lock(ProcessId client, TrueTime at) const {
    const auto is_own = [client](const Fact& fact) { return fact.process == client; };
    const Fact* entry = run_.last(FactKind::entered_without_lock, at, is_own);
    if (entry == nullptr) return std::nullopt;
    for (const Fact* exit : run_.events(FactKind::left_without_lock, {entry->at, at - 1ns}))
      if (exit->acquisition == entry->acquisition) return std::nullopt;
    Cause cause{Mechanism::without_lock,
                {{.pattern = "{who} failed to acquire {resource} at {at} and entered the critical section anyway",
                  .who = client,
                  .at = entry->at,
                  .resource = entry->resource,
                  .event = FactKind::entered_without_lock}}};
    if (const Hold* attempt = run_.hold(entry->acquisition))
      add_faults(cause, run_.delays_of(client, {attempt->asked, entry->at}));
    return cause;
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
    if (one == nullptr || other == nullptr) return unknown();
    if (violation_.check == Check::ran_twice && one->others_max > 0 && other->others_max > 0)
      return because(Mechanism::granted_while_held, "{who} and {whom} both held {resource}, which is a shared lock");
    return overlap(*one, *other);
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
    for (const Exchange* request : run_.requests(write.peer, hold->belief())) {
      if (request->message != write.message) continue;
      Cause cause{Mechanism::delayed_write,
                  {{.pattern = "{who} sent a write at {at}, and it was in flight for {length}",
                    .who = write.peer,
                    .at = request->life.begin,
                    .length = write.at - request->life.begin,
                    .event = FactKind::message_sent,
                    .label = "sends a write, in flight for {length}"}}};
      add_faults(cause, run_.delays_of(*request));
      add_events_of_holders(run_, *hold, *holders.back(), cause);
      add_unfenced_read(run_, *hold, *holders.back(), cause);
      return cause;
    }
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

  /// A wait may have several parts. The mechanism is that of the part that takes more than half of it: the waiter's own
  /// fault, one critical section, or the time without a holder. A single vacancy of over a third is examined alone.
  Cause starvation() const {
    TimeSpan vacancy{};  // the longest
    Duration vacant{0};
    TrueTime since = at_;
    const auto note_vacancy = [&](TrueTime until) {
      vacant += std::max<Duration>(until - since, 0s);
      if (until - since > vacancy.length()) vacancy = {since, until};
    };
    const Hold* keeper = nullptr;
    bool is_overtaken = false;
    for (const Hold* hold : run_.holders(lock_, span_)) {
      if (hold->client == who_) continue;
      note_vacancy(*hold->granted);
      since = std::max(since, kept(*hold).end);
      is_overtaken = is_overtaken || *hold->granted >= at_;
      if (keeper == nullptr || within(kept(*hold)) > within(kept(*keeper))) keeper = hold;
    }
    note_vacancy(span_.end);

    Violation vacant_lock = violation_;
    vacant_lock.clients = {who_};
    if (vacancy.length() * 3 > span_.length()) {
      vacant_lock.at = vacancy.begin;
      vacant_lock.lasted = vacancy.length();
    }
    const Disturbance own = longest(run_.delays_of(who_, span_));
    const bool is_kept = keeper != nullptr && (within(kept(*keeper)) * 2 > span_.length() ||
                                               (!is_overtaken && kept(*keeper).end == keeper->believed_until));
    if (own.overlap * 2 > span_.length() && (!is_kept || (own.is_pause() && own.overlap * 10 > span_.length() * 9)))
      return cause_of_stuck_lock(run_, vacant_lock);
    if (vacant * 2 > span_.length() && !is_kept)
      if (Cause cause = cause_of_stuck_lock(run_, vacant_lock);
          cause.mechanism != Mechanism::requests_refused || vacancy.length() * 3 > span_.length())
        return cause;
    if (!is_kept)
      return is_overtaken
                 ? because(Mechanism::overtaken, "other clients, first {whom}, acquired the lock ahead of {who}")
                 : unknown();
    Cause cause{Mechanism::held_too_long, {held(*keeper), evidence(", while {who} waited")}};
    for (const Disturbance& fault : run_.delays_of(keeper->client, keeper->belief())) {
      if (fault.overlap * 10 < span_.length() ||
          (fault.request != nullptr && run_.has_role(fault.request->server, Role::node)))
        continue;
      if (fault.is_pause() && fault.overlap * 2 > span_.length()) cause.mechanism = Mechanism::paused_client;
      add_fault(cause, fault.evidence);
    }
    for (const Evidence& clock :
         run_.clock_faults(keeper->client, ClockKind::monotonic, keeper->belief(), -1, span_.length() / 10))
      add_fault(cause, clock);
    if (own.overlap * 2 > span_.length()) add_fault(cause, own.evidence);
    return cause;
  }

  /// The part of the critical section in which the service kept others out: it ends with the holder's last key.
  TimeSpan kept(const Hold& hold) const {
    const std::vector<const KeyLease*> keys = run_.keys_of(hold, hold.believed_until);
    if (keys.empty() || hold.others_max > 0) return hold.belief();
    TrueTime end = *hold.granted;
    for (const KeyLease* key : keys)
      end = std::max(end, key->end == KeyLease::End::overwritten ? hold.believed_until : key->life.end);
    return {*hold.granted, std::min(end, hold.believed_until)};
  }

  Evidence held(const Hold& hold) const {
    const TimeSpan span = kept(hold);
    return {.pattern = span.end == hold.believed_until
                           ? "{who} held the lock from {at} to {until}{if_run_ended}"
                           : "{who} acquired the lock at {at} and kept it until its key was gone at {until}",
            .who = hold.client,
            .at = span.begin,
            .until = span.end,
            .event = FactKind::granted};
  }
  Duration within(TimeSpan part) const { return std::min(part.end, span_.end) - std::max(part.begin, at_); }

  /// Workers start jobs by their wall clocks.
  Cause with_timers(Cause cause) const {
    if (names_fault(cause)) return cause;
    for (std::uint32_t number = 1; number <= run_.trace.processes().size(); ++number)
      if (const ProcessId worker(number);
          run_.has_role(worker, Role::client) &&
          std::chrono::abs(run_.clock_gain(worker, ClockKind::wall, {TrueTime(), at_})) > 1s)
        add_fault(cause, run_.offset_as(worker, at_, "{who}'s clock was {length} {detail}"));
    return cause;
  }

  Cause rerun() const {
    Cause cause =
        because(Mechanism::rerun_after_release, "{who} had finished the job, and the lock was free again when {whom}");
    run_.add_clock_offset(whom_, at_, cause);
    cause.evidence.push_back(evidence(" acquired it for the same job at {at}"));
    cause.evidence.back().label = "acquires, and runs the same job again";
    if (const Hold* again = run_.last_grant(whom_, lock_, at_))
      add_faults(cause, run_.delays_of(whom_, {again->asked - 1ns, *again->granted}));
    return cause;
  }

  Cause never_ran() const {
    if (violation_.which == ViolationCase::skipped) {
      Cause cause =
          because(Mechanism::job_skipped, "the job due at {at} was skipped because an earlier one held {resource}");
      const std::vector<const Hold*> holders = run_.holders(lock_, {at_, at_});
      if (!holders.empty())
        cause.evidence.push_back({.pattern = "{who} held the lock from {at} to {until}{if_run_ended}",
                                  .who = holders.back()->client,
                                  .at = *holders.back()->granted,
                                  .until = holders.back()->believed_until,
                                  .event = FactKind::granted});
      for (const Hold* hold : holders) add_faults_of_holder(run_, *hold, at_, cause);
      return cause;
    }
    if (violation_.which == ViolationCase::unfinished) {
      const Condition* crash = run_.condition(who_, Condition::Trouble::crashed, span_);
      Cause cause =
          because(Mechanism::job_unfinished, "{who} did not finish the job due at {at}, and no worker ran it again");
      if (crash != nullptr) add_fault(cause, run_.crash_as(*crash, "{who} {detail} at {at}"));
      if (crash == nullptr) add_faults(cause, run_.delays_of(who_, span_));
      return cause;
    }
    const TimeSpan due{at_, at_ + 1s};
    const Evidence missed = evidence("no worker started the job due at {at}");
    Cause cause{Mechanism::job_not_started, {missed}};
    for (const Fact* attempt : run_.events(FactKind::acquire_started, due))
      for (const Disturbance& fault : run_.delays_of(attempt->process, {at_, attempt->at + 1s})) {
        if (fault.request == nullptr) continue;
        cause.mechanism = fault.evidence.who ? Mechanism::waiter_cut_off : Mechanism::servers_unavailable;
        add_fault(cause, fault.evidence);
      }
    for (const Hold* hold : run_.holders(lock_, due))
      if (hold->believed_until > due.end) {
        cause = {Mechanism::job_skipped, {held(*hold), missed}};
        add_faults_of_holder(run_, *hold, at_, cause);
        if (const Disturbance pause = run_.pause_of(hold->client, {*hold->granted, *hold->granted + 1ns});
            pause && hold->asked >= at_) {
          cause.mechanism = Mechanism::paused_client;
          add_fault(cause, pause.evidence);
        }
        return cause;
      }
    for (const Fact* fact : run_.hindrances(due))
      if (const FactWords& words = words_of(fact->kind);
          words.hinders == Hindrance::requests && fact->resource == lock_)
        return {Mechanism::requests_refused, {{.pattern = words.hindrance, .fact = *fact}, missed}};
    for (const KeyLease* key : run_.keys(lock_, due))
      if (key->life.end > due.end &&
          (key->life.begin >= at_ || (cause.mechanism == Mechanism::job_not_started && !run_.is_down(key->node, at_) &&
                                      !run_.pause_of(key->node, due)))) {
        cause = cause_of_orphan(run_, *key, {std::max(at_, key->life.begin), key->life.end});
        cause.evidence.push_back(missed);
        return cause;
      }
    for (const Condition* condition : run_.conditions(due)) {
      if (!run_.has_role(condition->process, Role::client)) continue;
      if (condition->kind == Condition::Trouble::crashed)
        add_fault(cause, run_.crash_as(*condition, "{who} {detail} at {at}"));
      if (const Disturbance pause = run_.pause_of(condition->process, due)) {
        cause.mechanism = Mechanism::paused_client;
        add_fault(cause, pause.evidence);
      }
    }
    return cause;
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
                 .total = nodes,
                 .event = raft::fact::entries_committed};
    }
    return found;
  }

  Cause raft() const {
    Evidence breach = unknown().evidence.front();
    if (breach.detail.starts_with('V')) breach.detail.front() = 'v';
    Cause loss{Mechanism::raft_state_lost, {}};
    for (const Condition* crash : run_.conditions({TrueTime(), at_}))
      if (crash->lost_memory && run_.has_role(crash->process, Role::node) && loss.evidence.size() < 3)
        loss.evidence.push_back(run_.crash_as(*crash, "{who} {detail} at {at} and lost its Raft log and its vote"));
    if (!loss.evidence.empty()) {
      loss.evidence.push_back(breach);
      add_faults(loss, run_.server_faults({at_, at_}));
      return loss;
    }
    std::map<std::pair<ProcessId, std::int64_t>, ProcessId> votes;
    for (const Fact* vote : run_.events(FactKind::vote_granted, {TrueTime(), at_}))
      if (const ProcessId first = votes.try_emplace({vote->process, vote->value}, vote->peer).first->second;
          first != vote->peer)
        return {Mechanism::raft_double_vote,
                {{.pattern = "{who} voted for both {group} in term {count}",
                  .who = vote->process,
                  .group = {first, vote->peer},
                  .at = vote->at,
                  .count = vote->value,
                  .event = FactKind::vote_granted},
                 breach}};
    const std::int64_t nodes = run_.node_count();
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
    Cause cause{who_ == whom_ ? Mechanism::raft_stale_leader : Mechanism::raft_double_vote, {breach}};
    add_faults(cause, run_.server_faults({at_, at_}));
    return cause;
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

Cause traced_cause(const CauseIndex& run, const Violation& violation) {
  Cause cause = ViolationCause(run, violation).find();
  SIM_ASSERT(
      std::any_of(cause.evidence.begin(), cause.evidence.end(), [](const Evidence& one) { return one.fault == 0; }),
      "a cause has an event");
  return cause;
}

}  // namespace exports

std::vector<Cause> causes_of(const Trace& trace, const exports::Story& story, std::span<const Violation> violations) {
  const exports::CauseIndex run(trace, story);
  std::vector<Cause> causes;
  for (const Violation& violation : violations) causes.push_back(exports::traced_cause(run, violation));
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
