// Why nobody acquired a lock that had no holder: an orphaned key, unavailable servers, or waiters that did not ask.
#include "sim/analysis/cause/cause_index.hpp"
#include "sim/service/list/words.hpp"

namespace lockstep::exports {
namespace {

class StuckCause {
 public:
  StuckCause(const CauseIndex& run, const Violation& violation)
      : run_(run),
        waiters_(violation.clients),
        lock_(violation.resource),
        span_{violation.at, violation.at + violation.lasted} {}

  Cause find() const {
    const KeyLease* orphan = nullptr;
    for (const KeyLease* key : orphans())
      if (orphan == nullptr || key->life.end > orphan->life.end + 100ms) orphan = key;
    if (std::optional<Cause> refused = refusal()) {
      if (orphan == nullptr) return *refused;
      Cause cause = origin_of(*orphan);  // a lock-delay follows the end of a session
      cause.evidence.push_back(refused->evidence.front());
      return cause.mechanism == Mechanism::orphaned_key ? *refused : cause;
    }
    const std::optional<Evidence> down = nodes_down();
    if (orphan != nullptr && orphan->life.end + 1s >= span_.end && !is_unreachable(*orphan)) {
      Cause cause = orphaned(*orphan);
      // Where one server takes another's place, those that are down do not matter.
      if (down && run_.events(FactKind::role_changed, {TrueTime(), span_.end}).empty()) cause.evidence.push_back(*down);
      return cause;
    }
    if (std::optional<Cause> cause = waiter_fault()) return *cause;
    if (down) return unavailable(*down);
    const Disturbance servers = run_.server_fault(span_);
    if (dominates(servers)) return unavailable(servers.evidence);
    if (std::optional<Cause> cause = no_retry()) {
      if (servers) cause->evidence.insert(cause->evidence.begin(), servers.evidence);
      return *cause;
    }
    const Duration remained = orphan == nullptr ? Duration(0) : orphan->life.end - span_.begin;
    if (remained * 2 < span_.length())
      if (std::optional<Cause> cause = wrong_clock()) return *cause;
    if (remained > std::max(servers.overlap, span_.length() / 20)) return orphaned(*orphan);
    if (const Fact* crash =
            run_.last(FactKind::crashed, span_.end,
                      [this](const Fact& fact) { return run_.last_attempt(fact.process, lock_, fact.at) != nullptr; });
        crash != nullptr && servers.overlap * 4 < span_.length())
      return {Mechanism::crashed_holder,
              {{.pattern = "{who} crashed at {at}", .who = crash->process, .at = crash->at}, failed_attempts()}};
    if (servers.overlap * 20 > span_.length()) return unavailable(servers.evidence);
    if (const Fact* loss = run_.last(FactKind::memory_lost, span_.end,
                                     [this](const Fact& fact) { return run_.has_role(fact.process, Role::node); }))
      return {Mechanism::lost_in_restart,
              {{.pattern = "{who} lost its data at {at}", .who = loss->process, .at = loss->at}, failed_attempts()}};
    if (servers) return {Mechanism::requests_refused, {servers.evidence, failed_attempts()}};
    return {Mechanism::requests_refused, {failed_attempts()}};
  }

 private:
  bool dominates(const Disturbance& fault) const { return fault.overlap * 2 > span_.length(); }

  Evidence failed_attempts() const {
    return {.pattern = "no attempt by {group} succeeded from {at} to {until}",
            .group = waiters_,
            .at = span_.begin,
            .until = span_.end};
  }

  /// A key is not what blocks the lock if its node answers nobody, or if no waiter can ask.
  bool is_unreachable(const KeyLease& key) const {
    return dominates(run_.pause_of(key.node, span_)) ||
           std::all_of(waiters_.begin(), waiters_.end(), [&](ProcessId waiter) {
             return dominates(run_.pause_of(waiter, span_)) ||
                    (dominates(run_.network_fault(waiter, span_)) && !is_served(waiter, key.node));
           });
  }

  bool is_served(ProcessId waiter, ProcessId node) const {
    const Duration margin = span_.length() / 4;
    const auto replies = run_.events(FactKind::message_delivered, {span_.begin + margin, span_.end - margin});
    return std::any_of(replies.begin(), replies.end(),
                       [&](const Fact* reply) { return reply->process == waiter && reply->peer == node; });
  }

  std::optional<Cause> refusal() const {
    for (const Fact* fact : run_.hindrances({TrueTime(), span_.end})) {
      const FactWords& words = words_of(fact->kind);
      if ((words.hinders == Hindrance::requests && fact->at + span_.length() / 20 >= span_.begin) ||
          (words.hinders == Hindrance::redirection && redirects_to_crashed_node(*fact)))
        return Cause{Mechanism::requests_refused,
                     {{.pattern = words.hindrance, .who = fact->process, .at = fact->at, .fact = *fact}}};
    }
    return std::nullopt;
  }

  bool redirects_to_crashed_node(const Fact& redirection) const {
    const auto replies = run_.sent_by(redirection.process, span_);
    return std::any_of(replies.begin(), replies.end(), [&](const Fact* reply) {
      return reply->resource == lock_ && reply->outcome == Outcome::no && reply->extra != 0 &&
             run_.is_down(redirection.peer, reply->at);
    });
  }

  std::optional<Cause> waiter_fault() const {
    std::optional<Cause> cause;
    for (const ProcessId waiter : waiters_) {
      if (const Disturbance pause = run_.pause_of(waiter, span_); dominates(pause))
        cause = Cause{Mechanism::paused_client, {pause.evidence, {.pattern = ", while acquiring the lock"}}};
      else if (const Disturbance cut = run_.network_fault(waiter, span_); dominates(cut))
        cause = Cause{Mechanism::waiter_cut_off, {cut.evidence, failed_attempts()}};
    }
    return cause;
  }

  std::optional<Evidence> nodes_down() const {
    Evidence down{.pattern = "{group} {was} down until {until}", .at = span_.begin};
    const TrueTime middle = span_.begin + span_.length() / 2;
    for (const Condition* crash : run_.conditions({middle, middle})) {
      if (crash->kind != Condition::Trouble::crashed || !run_.has_role(crash->process, Role::node)) continue;
      if (crash->lasts || (!down.group.empty() && down.until != crash->span.end)) down.pattern = "{group} {was} down";
      down.group.push_back(crash->process);
      down.until = crash->span.end;
    }
    return down.group.empty() ? std::nullopt : std::optional(down);
  }

  Cause unavailable(const Evidence& servers) const {
    Evidence monitors{.pattern = ", and {group} {detail}"};
    for (const Fact* fact : run_.hindrances({TrueTime(), span_.end})) {
      const FactWords& words = words_of(fact->kind);
      if (words.hinders != Hindrance::replacement || fact->outcome != Outcome::yes) continue;
      monitors.detail = words.hindrance;
      if (std::count(monitors.group.begin(), monitors.group.end(), fact->process) == 0)
        monitors.group.push_back(fact->process);
    }
    if (monitors.group.empty()) monitors = {.pattern = ", and {group} could not acquire the lock", .group = waiters_};
    return {Mechanism::servers_unavailable, {servers, monitors}};
  }

  /// A deadline is too late if the clock that set it was ahead, or if the one that judges it is behind.
  std::optional<Cause> wrong_clock() const {
    const TrueTime middle = span_.begin + span_.length() / 2;
    const auto blame = [&](Mechanism mechanism, ProcessId process, std::string_view pattern, Duration by) {
      return Cause{mechanism, {{.pattern = pattern, .who = process, .length = by}, failed_attempts()}};
    };
    const Duration enough = span_.length() / 2;
    if (const Fact* grant =
            run_.last(FactKind::granted, span_.begin, [this](const Fact& fact) { return fact.resource == lock_; }))
      if (const Duration ahead = run_.clock_offset(grant->process, span_.begin); ahead > enough)
        return blame(Mechanism::client_clock, grant->process, "{who} last held the lock, with its clock {length} ahead",
                     ahead);
    for (const ProcessId waiter : waiters_)
      if (const Duration behind = -run_.clock_offset(waiter, middle); behind > enough)
        return blame(Mechanism::client_clock, waiter, "{who}'s clock was {length} behind", behind);
    for (const ClockStep& step : run_.story.clock_steps)
      if (run_.has_role(step.process, Role::node) && -step.by > enough && span_.begin + step.by <= step.at &&
          step.at <= span_.end)
        return blame(Mechanism::server_clock, step.process, "{who}'s clock jumped back by {length}", -step.by);
    return std::nullopt;
  }

  std::optional<Cause> no_retry() const {
    const Duration margin = span_.length() / 10;
    Evidence idle{.pattern = "{group} did not retry after {at}", .until = span_.end};
    for (const ProcessId waiter : waiters_) {
      const Hold* wait = run_.last_attempt(waiter, lock_, span_.begin + margin);
      if (wait != nullptr && wait->wait(run_.story.end).end >= span_.end) idle.group.push_back(waiter);
      for (const Fact* request : run_.sent_by(waiter, {wait != nullptr ? wait->asked : span_.begin, span_.end})) {
        if (request->resource != lock_) continue;
        if (request->at <= span_.begin + margin) {
          idle.at = std::max(idle.at, request->at);
        } else if (request->at >= span_.end - margin) {
          idle.pattern = "{group} did not retry until {until}";
          idle.until = std::min(idle.until, request->at);
        } else {
          return std::nullopt;
        }
      }
    }
    return idle.group.empty() ? std::nullopt : std::optional(Cause{Mechanism::no_retry, {idle}});
  }

  /// Keys on running nodes that existed when the wait began, or in its first half if those did not last.
  std::vector<const KeyLease*> orphans() const {
    std::vector<const KeyLease*> keys = run_.keys(lock_, {span_.begin + 1ns, span_.begin + span_.length() / 5});
    const TrueTime middle = span_.begin + span_.length() / 2;
    if (std::all_of(keys.begin(), keys.end(), [middle](const KeyLease* key) {
          return key->life.end < middle && key->end != KeyLease::End::overwritten;
        }))
      keys = run_.keys(lock_, {span_.begin + 1ns, middle});
    std::erase_if(keys, [&](const KeyLease* key) { return run_.is_down(key->node, middle); });
    return keys;
  }

  Cause orphaned(const KeyLease& key) const {
    Cause cause = origin_of(key);
    const ProcessId owner = run_.owner_of(key);
    if (cause.mechanism == Mechanism::lost_release || cause.mechanism == Mechanism::lost_reply) {
      const TrueTime at = cause.evidence.front().at;
      if (const Disturbance cut = run_.network_fault(owner, {at, at + 10ms}))
        cause.evidence.insert(cause.evidence.begin(), cut.evidence);
      else if (const Disturbance servers = run_.server_fault({at, at + 10ms}); servers && !nodes_down())
        cause.evidence.insert(cause.evidence.begin(), servers.evidence);
    }
    for (const Fact* renewal : run_.events(FactKind::key_retimed, span_))
      if (renewal->process == key.node && renewal->resource == lock_ && renewal->token == key.token &&
          renewal->at < key.life.end && renewal->peer != owner && run_.has_role(renewal->peer, Role::client)) {
        cause.evidence.push_back({.pattern = "every attempt by {who} reset the key's TTL", .who = renewal->peer});
        return cause;
      }
    Evidence place{.pattern = "its key, which had no TTL, remained on {group}"};
    for (const KeyLease* copy : orphans()) {
      if (copy->token != key.token) continue;
      if (copy->end == key.end && copy->life.end + 100ms > key.life.end) place.group.push_back(copy->node);
      if (run_.trace.facts()[copy->fact].value != no_deadline || !copy->retimed.empty() ||
          copy->end == KeyLease::End::expired)
        place.pattern = "its key remained on {group}";
    }
    cause.evidence.push_back(place);
    if (place.group.size() == 1) run_.add_clock_offset(key.node, key.life.end, cause);
    Evidence end{.pattern = " until {at}", .who = key.ended_by, .at = key.life.end};
    if (key.life.end >= run_.story.end)
      end.pattern = " until the end of the run";
    else if (key.end == KeyLease::End::overwritten && key.ended_by)
      end.pattern = " until {who} overwrote it at {at}";
    else if (key.end == KeyLease::End::expired)
      end.pattern = " until it expired at {at}";
    cause.evidence.push_back(end);
    return cause;
  }

  /// Why the key's owner did not remove it.
  Cause origin_of(const KeyLease& key) const {
    const ProcessId owner = run_.owner_of(key);
    const auto because = [&](Mechanism mechanism, std::string_view pattern, TrueTime at) {
      return Cause{mechanism, {{.pattern = pattern, .who = owner, .whom = key.node, .at = at}}};
    };
    const TrueTime set = key.life.begin;
    if (!owner) return because(Mechanism::orphaned_key, "the lock had no known owner", set);
    const Hold* hold = run_.last_attempt(owner, lock_, set);
    if (const Hold* granted = run_.last_grant(owner, lock_, span_.begin);
        granted != nullptr && granted->token == key.token && granted->believed_until >= set)
      hold = granted;
    // A crash that ended just as the acquire began is to blame only if the key may be that of an attempt before it.
    const TrueTime since = hold == nullptr ? set : std::min(hold->asked, set) + (hold->granted ? 1ns : 0ns);
    if (const Condition* crash =
            run_.condition(owner, Condition::Trouble::crashed, {since, span_.begin + span_.length() / 10}))
      return because(Mechanism::crashed_holder, "{who} crashed at {at}", crash->span.begin);
    if (hold == nullptr) return because(Mechanism::orphaned_key, "{who} last wrote the lock at {at}", set);
    if (const Disturbance pause = run_.pause_of(owner, span_); dominates(pause))
      return {Mechanism::paused_client, {pause.evidence}};
    if (hold->refused && *hold->refused < set)
      return because(Mechanism::late_request,
                     "{who}'s request did not reach {whom} until {at}, after {who} had given up", set);
    if (!hold->granted || *hold->granted > span_.begin)
      return because(Mechanism::lost_reply, "{who}'s acquire took effect at {at}, but did not return the lock", set);
    for (const Fact* load : run_.events(FactKind::data_loaded, {hold->believed_until, set}))
      if (load->process == key.node)
        return because(Mechanism::key_restored,
                       "{whom} restarted at {at} and restored {who}'s key, which {who} had released", load->at);
    if (set > hold->believed_until)
      return because(Mechanism::late_request,
                     "{who}'s request did not reach {whom} until {at}, after {who} had finished", set);
    if (!hold->release && hold->end == Hold::End::abandoned)
      return because(Mechanism::orphaned_key, "{who} abandoned its work at {at} without a release",
                     hold->believed_until);
    if (hold->release != Outcome::yes)
      return because(Mechanism::lost_release, "{who} finished at {at}, but its release failed", hold->believed_until);
    return because(Mechanism::orphaned_key, "{who}'s release at {at} did not free the lock", hold->believed_until);
  }

  const CauseIndex& run_;
  const std::vector<ProcessId>& waiters_;
  Resource lock_;
  TimeSpan span_;
};

}  // namespace

Cause cause_of_stuck_lock(const CauseIndex& run, const Violation& violation) {
  return StuckCause(run, violation).find();
}

}  // namespace lockstep::exports
