// Why nobody acquired a lock that had no holder: a key, a fault or the waiters' own behaviour, whichever covers the
// wait.
#include <set>
#include <utility>

#include "lab/analysis/cause/cause_index.hpp"
#include "lab/analysis/cause/events.hpp"
#include "sim/services/list/words.hpp"
#include "sim/trace/raft_facts.hpp"

namespace lockstep::exports {
namespace {

class StuckCause {
 public:
  StuckCause(const CauseIndex& run, const Violation& violation)
      : run_(run),
        violation_(violation),
        waiters_(violation.clients),
        lock_(violation.resource),
        span_{violation.at, violation.at + violation.lasted},
        keys_(run.keys(lock_, span_)) {
    for (const ProcessId waiter : waiters_) {
      for (Disturbance& one : run.delays_of(waiter, span_))
        if (one.request == nullptr || !run.has_role(one.request->server, Role::store))
          delays_.push_back(std::move(one));
      for (const Exchange* request : run.requests(waiter, span_))
        if (run.has_role(request->server, Role::node) && run.trip_of(*request).resource) requests_.push_back(request);
    }
    std::sort(requests_.begin(), requests_.end());  // Story::exchanges is in order of time
    std::set<ProcessId> asked;
    if (run.events(raft::fact::entry_appended, {TrueTime(), span_.end}).empty())  // or else any member speaks for all
      for (const Exchange* request : requests_) asked.insert(request->server);
    for (const KeyLease* key : keys_)
      if ((asked.empty() || asked.contains(key->node)) &&
          blocked_by(*key) > (blocker_ == nullptr ? 0s : blocked_by(*blocker_) + 100ms))
        blocker_ = key;
    is_blocked_ = is_blocked();
  }

  Cause find() const {
    Cause cause = main_cause();
    const auto tells_of_keys = [](const Evidence& one) { return one.kind == Evidence::Kind::context || one.count > 0; };
    if (!is_blocked_ && std::none_of(cause.evidence.begin(), cause.evidence.end(), tells_of_keys))
      add_longest_key(run_, violation_, cause);
    // What held up the waiters while no key did made the wait longer. With a quorum, it closed the other nodes.
    const bool has_quorum = !requests_.empty() && run_.trip_of(*requests_.front()).round != 0;
    for (const Disturbance& one : delays_) {
      const bool is_hidden = is_blocked_ && one.effect.begin >= blocker_->life.begin &&
                             one.effect.end <= blocker_->life.end && !(has_quorum && one.request != nullptr);
      if (one.overlap * 10 > span_.length() && !is_hidden) add_fault(cause, one.evidence);
    }
    if (!is_blocked_ && blocker_ != nullptr && blocked_by(*blocker_) * 10 > span_.length() &&
        blocker_->life.begin < longest(delays_).effect.begin)
      for (const Evidence& one : orphan().evidence)
        if (!continues_clause(one)) add_fault(cause, one);
    return cause;
  }

 private:
  bool dominates(Duration part) const { return part * 2 > span_.length(); }
  Duration within(TimeSpan part) const { return std::min(part.end, span_.end) - std::max(part.begin, span_.begin); }

  /// For how long in the wait the key was on a running node, and its owner did not hold the lock.
  Duration blocked_by(const KeyLease& key) const {
    TimeSpan unheld = key.life;
    if (const Hold* hold = run_.last_grant(run_.owner_of(key), lock_, std::min(key.life.end, span_.end - 1ns)))
      unheld.begin = std::max(unheld.begin, hold->believed_until);
    const Duration part = within(unheld);
    const TrueTime late = std::max(unheld.begin, span_.begin) + part * 3 / 4;
    const bool is_running = !run_.is_down(key.node, late) &&
                            run_.condition(key.node, Condition::Trouble::suspended, {late, late}) == nullptr;
    return part * 20 < span_.length() || !is_running ? 0s : part;
  }

  /// A key blocks nobody unless a waiter's request gets through to the service that has it.
  bool is_blocked() const {
    if (blocker_ == nullptr || !dominates(blocked_by(*blocker_))) return false;
    const TimeSpan life{std::max(span_.begin, blocker_->life.begin), std::min(span_.end, blocker_->life.end)};
    return !dominates(longest(delays_).overlap) ||
           std::any_of(requests_.begin(), requests_.end(), [&](const Exchange* request) {
             return request->life.end > life.begin + life.length() / 4 &&
                    request->life.begin < life.end - life.length() / 5 &&
                    (request->server == blocker_->node || run_.is_replicated()) && run_.delays_of(*request).empty() &&
                    !dominates(run_.pause_of(request->client, span_).overlap);
           });
  }

  Cause orphan() const {
    return cause_of_orphan(run_, *blocker_, {span_.begin, std::min(span_.end, blocker_->life.end)});
  }

  Evidence failed_attempts() const { return failed_attempts_of(violation_); }

  Cause main_cause() const {
    if (std::optional<Cause> cause = refusal()) return *cause;
    if (is_blocked_) return orphan();
    if (std::optional<Cause> cause = undone_attempts()) return *cause;
    if (std::optional<Cause> cause = open_request()) return *cause;
    if (const Disturbance fault = longest(delays_); dominates(fault.overlap)) return held_up(fault);
    if (std::optional<Cause> cause = no_retry()) return *cause;
    if (std::optional<Cause> cause = wrong_clock()) return *cause;
    const Disturbance fault = longest(delays_);
    if (blocker_ != nullptr && blocked_by(*blocker_) > std::max(fault.overlap, span_.length() / 5)) return orphan();
    return fault.overlap * 5 > span_.length() ? held_up(fault) : refused();
  }

  /// The service says why it refuses.
  std::optional<Cause> refusal() const {
    const Fact* grant = last_grant();
    for (const Fact* fact : run_.hindrances({TrueTime(), span_.end})) {
      const FactWords& words = words_of(fact->kind);
      const bool is_recent = fact->at + span_.length() / 20 >= span_.begin ||
                             (grant != nullptr && fact->at > run_.hold(grant->acquisition)->asked &&
                              fact->resource == lock_ && keys_.size() <= static_cast<std::size_t>(run_.node_count()));
      if (!(words.hinders == Hindrance::requests && is_recent) &&
          !(words.hinders == Hindrance::redirection && redirects_to_crashed_node(*fact)))
        continue;
      Cause cause{Mechanism::requests_refused, {}};
      const KeyLease* ended = nullptr;  // a lock-delay follows the end of its owner's session
      for (const KeyLease* key : run_.keys(lock_, {TrueTime(), fact->at}))
        if (fact->resource == lock_ && key->end != KeyLease::End::alive) ended = key;
      if (blocker_ != nullptr && blocker_->life.begin <= fact->at) cause = orphan();
      // A session lasts until its server ends it, which may be after its deadline.
      if (const Fact* expiry =
              run_.last(FactKind::key_expired, fact->at, [this](const Fact& one) { return one.resource == lock_; }))
        for (Evidence& one : cause.evidence)
          if (one.kind == Evidence::Kind::expiry) one.at = expiry->at;
      cause.evidence.push_back({.pattern = words.hindrance, .who = fact->process, .at = fact->at, .fact = *fact});
      if (const Hold* owner =
              ended == nullptr ? nullptr : run_.last_attempt(run_.owner_of(*ended), lock_, ended->life.begin))
        add_faults_of_attempt(run_, *owner, ended->life.end, cause);
      return cause;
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

  Cause held_up(const Disturbance& fault) const {
    if (fault.request == nullptr) return {Mechanism::paused_client, {fault.evidence, failed_attempts()}};
    if (fault.evidence.who) return {Mechanism::waiter_cut_off, {fault.evidence, failed_attempts()}};
    Evidence monitors{.pattern = "{group} {detail}"};
    for (const Fact* fact : run_.hindrances({TrueTime(), span_.end})) {
      const FactWords& words = words_of(fact->kind);
      if (words.hinders != Hindrance::replacement || fact->outcome != Outcome::yes) continue;
      monitors.detail = words.hindrance;
      if (std::count(monitors.group.begin(), monitors.group.end(), fact->process) == 0)
        monitors.group.push_back(fact->process);
    }
    Cause cause{Mechanism::servers_unavailable, {fault.evidence, failed_attempts()}};
    if (!monitors.group.empty()) cause.evidence.push_back(monitors);
    // No server can take over while it has a fault of its own.
    for (const Disturbance& other : run_.server_faults({fault.effect.begin, fault.effect.begin + 5s}))
      if (run_.is_replicated() && other.fault->span.length() > 1s && other.fault->span.end > fault.fault->span.begin)
        add_fault(cause, other.evidence);
    return cause;
  }

  /// Waiters wrote keys again and again, either on different nodes at once or alone, and never returned the lock.
  std::optional<Cause> undone_attempts() const {
    std::map<ProcessId, const KeyLease*> latest;                             // by node
    std::map<std::pair<ProcessId, ProcessId>, std::int64_t> written, whole;  // by waiter and node
    std::int64_t splits = 0, all = 0;
    TrueTime previous = span_.begin;
    Duration gap{0};  // the longest without a write
    for (const KeyLease* key : keys_) {
      const ProcessId writer = run_.trace.facts()[key->fact].peer;
      if (key->life.begin < span_.begin || (key->life.end > span_.end && span_.end < run_.story.end) ||
          std::count(waiters_.begin(), waiters_.end(), writer) == 0)
        continue;
      latest[key->node] = key;
      std::int64_t own = 0, others = 0;
      for (const auto& [node, one] : latest)
        if (one->life.end >= key->life.begin) ++(one->owner == key->owner ? own : others);
      ++all;
      ++written[{writer, key->node}];
      splits += others > 0 ? 1 : 0;
      if (run_.is_replicated() || own * 2 > run_.node_count()) ++whole[{writer, key->node}];
      gap = std::max(gap, key->life.begin - std::exchange(previous, key->life.begin));
    }
    if (dominates(std::max(gap, span_.end - previous))) return std::nullopt;
    const auto got_replies = [this](const auto& writes) {
      return std::any_of(requests_.begin(), requests_.end(), [&](const Exchange* one) {
        return one->client == writes.first.first && (one->server == writes.first.second || run_.is_replicated()) &&
               run_.is_answered(*one) && dominates(span_.end - one->life.end);
      });
    };
    const auto most = std::max_element(whole.begin(), whole.end(), [&](auto& a, auto& b) {
      return std::pair(got_replies(a), a.second) < std::pair(got_replies(b), b.second);
    });
    if (most != whole.end() && most->second > 1 && most->second * 2 > written[most->first]) {
      Cause cause{got_replies(*most) ? Mechanism::discarded_grant : Mechanism::lost_reply,
                  {{.pattern = "{who} wrote its key on {whom} {count} times from {at} to {until}, but none of these "
                               "attempts returned the lock",
                    .who = most->first.first,
                    .whom = most->first.second,
                    .at = span_.begin,
                    .until = span_.end,
                    .count = written[most->first],
                    .kind = Evidence::Kind::wait,
                    .label = "writes its key {count} times, but never acquires"}}};
      if (const Hold* wait = run_.last_attempt(most->first.first, lock_, span_.begin);
          wait != nullptr && wait->asked < span_.begin) {
        cause.evidence.push_back({.pattern = "{who} had been trying since {at}",
                                  .who = wait->client,
                                  .at = wait->asked,
                                  .event = FactKind::acquire_started});
      }
      // A write may be undone because too few replicas confirm it.
      for (const Disturbance& fault : run_.server_faults(span_))
        if (run_.is_replicated() && dominates(fault.overlap)) add_fault(cause, fault.evidence);
      return cause;
    }
    if (splits < 3 || splits * 4 < all || std::ssize(latest) * 2 <= run_.node_count() || run_.is_replicated())
      return std::nullopt;
    return Cause{
        Mechanism::livelock,
        {{.pattern =
              "{group} split the nodes between them again and again from {at} to {until}, and none won a majority",
          .group = waiters_,
          .at = span_.begin,
          .until = span_.end,
          .kind = Evidence::Kind::wait,
          .label = "votes are split again and again"}}};
  }

  /// A script's wait for a pub/sub message names no key, but it begins when a request that does has returned.
  bool is_for_lock(const Exchange& request) const {
    const TrueTime sent = request.life.begin;
    const Trip& trip = run_.trip_of(request);
    if (trip.resource || !words_of(trip.operation).has_payload) return static_cast<bool>(trip.resource);
    const std::vector<const Exchange*> before = run_.requests(request.client, {sent, sent});
    return std::any_of(before.begin(), before.end(), [&](const Exchange* one) {
      return one->life.end == sent && run_.is_answered(*one) && run_.trip_of(*one).resource == lock_;
    });
  }

  /// A waiter spent the wait on its last request, and not because a fault lasted that long.
  std::optional<Cause> open_request() const {
    for (const ProcessId waiter : waiters_) {
      const Exchange* last = nullptr;
      for (const Exchange* one : run_.requests(waiter, {span_.begin, span_.end - span_.length() / 4})) {
        if (!run_.has_role(one->server, Role::node)) continue;
        const bool outlasts = last == nullptr || one->life.end >= last->life.end;
        if (last == nullptr || (is_for_lock(*one) ? outlasts || one->life.begin > last->life.begin
                                                  : outlasts && run_.trip_of(*one).arrivals.empty()))
          last = one;
      }
      if (last == nullptr) continue;
      // However long a fault was, it does not explain a request that is still open long after it.
      const bool never_ends = last->end == Exchange::End::cut_short;
      const auto explains = [&](Duration part, TrueTime end) {
        return dominates(part) && (!never_ends || (span_.end - end) * 4 < span_.length());
      };
      const Disturbance pause = run_.pause_of(waiter, span_), frozen = run_.pause_of(last->server, span_);
      const Disturbances faults = run_.delays_of(*last);
      if (!(dominates(within(last->life)) || (never_ends && dominates(pause.overlap))) ||
          explains(pause.overlap, pause.effect.end) || explains(frozen.overlap, frozen.effect.end) ||
          std::any_of(faults.begin(), faults.end(),
                      [&](const Disturbance& one) { return explains(within(one.fault->span), one.fault->span.end); }))
        continue;
      Cause cause{
          Mechanism::hung_request,
          {{.pattern =
                never_ends && !(last->executed && words_of(run_.trip_of(*last).operation).has_payload)
                    ? "{who}'s request to {whom} at {at} got no reply, and {who} waited for one without a timeout"
                    : "{who}'s request to {whom} at {at} got no reply, and {who} went on waiting for one",
            .who = waiter,
            .whom = last->server,
            .at = last->life.begin,
            .until = std::min(last->life.end, span_.end),
            .event = FactKind::message_sent}}};
      const bool is_waiting =
          last->executed && !last->reply && words_of(run_.trip_of(*last).operation).use != Use::locking;
      if (is_waiting && was_freed_during(*last) && is_for_lock(*last) &&
          (faults.empty() || last->end == Exchange::End::timed_out)) {
        // The service may keep the place of a rival that crashed before it had a key.
        const Condition* crash = crashed_rival();
        const auto is_its = [&](const KeyLease* key) { return run_.owner_of(*key) == crash->process; };
        if (crash != nullptr && crash->process != waiter && crash->span.begin <= span_.begin + 100ms &&
            std::none_of(keys_.begin(), keys_.end(), is_its) &&
            run_.events(FactKind::memory_lost, {crash->span.begin, span_.begin}).empty())
          continue;
        cause.mechanism = Mechanism::lost_wakeup;
        cause.evidence.front().pattern =
            "{who} waited for a notification from {whom} from {at} to {until}, and got none "
            "when the lock became free";
        cause.evidence.front().label = "waits for a notification, and gets none";
      } else if (faults.empty() || last->end != Exchange::End::cut_short) {
        continue;
      }
      add_faults(cause, faults);
      if (const Hold* attempt = run_.last_attempt(waiter, lock_, last->life.begin);
          attempt != nullptr && !names_fault(cause))
        add_faults_of_attempt(run_, *attempt, last->life.begin, cause);
      return cause;
    }
    return std::nullopt;
  }

  /// Whether a key was removed between the client's last attempt and the end of this request.
  bool was_freed_during(const Exchange& wait) const {
    TrueTime since = wait.life.begin;
    if (const Hold* attempt = run_.last_attempt(wait.client, lock_, since))
      for (const Exchange* one : run_.requests(wait.client, {attempt->asked, since}))
        if (words_of(run_.trip_of(*one).operation).use == Use::locking) since = one->life.begin;
    const std::vector<const KeyLease*> keys = run_.keys(lock_, {since, wait.life.end});
    return std::any_of(keys.begin(), keys.end(), [&](const KeyLease* key) {
      return key->node == wait.server && key->life.end < wait.life.end &&
             (key->end == KeyLease::End::deleted || key->end == KeyLease::End::expired ||
              key->end == KeyLease::End::lost);
    });
  }

  /// For most of the wait no waiter sent a request.
  std::optional<Cause> no_retry() const {
    TimeSpan idle{span_.begin, span_.begin};
    TrueTime previous = span_.begin;
    for (std::size_t i = 0; i <= requests_.size(); ++i) {
      const TrueTime next = i < requests_.size() ? requests_[i]->life.begin : span_.end;
      if (next - previous > idle.length()) idle = {previous, next};
      previous = std::max(previous, next);
    }
    if (!dominates(idle.length()) || crashed_rival() != nullptr) return std::nullopt;
    // A worker that tries once for each job is silent in between. If it is refused again, that is the matter.
    for (const Exchange* request : requests_)
      if (const Hold* attempt = run_.last_attempt(request->client, lock_, request->life.begin);
          attempt != nullptr && attempt->asked > idle.begin && attempt->refused && run_.is_answered(*request))
        return std::nullopt;
    Evidence silence{.pattern = "{group} sent no request for the lock from {at} to {until}{if_run_ended}",
                     .group = waiters_,
                     .at = idle.begin,
                     .until = idle.end,
                     .kind = Evidence::Kind::wait,
                     .label = "does not retry"};
    Cause cause{Mechanism::no_retry, {silence}};
    for (const Exchange* request : requests_) {
      if (request->life.begin > idle.begin) break;
      if (dominates(within(request->life))) return std::nullopt;
      if (request->life.end + idle.length() / 20 < idle.begin) continue;
      for (const Disturbance& fault : run_.delays_of(*request)) {
        add_fault(cause, fault.evidence);
        if (const Hold* attempt = run_.hold(run_.trip_of(*request).acquisition); attempt != nullptr && attempt->refused)
          cause.mechanism = fault.evidence.who ? Mechanism::waiter_cut_off : Mechanism::servers_unavailable;
      }
    }
    return cause;
  }

  /// A deadline is too late if the clock that set it was ahead, or if the one that judges it is behind.
  std::optional<Cause> wrong_clock() const {
    const TrueTime middle = span_.begin + span_.length() / 2;
    const auto blame = [&](ProcessId process, TrueTime at, std::string_view pattern) {
      return Cause{run_.has_role(process, Role::node) ? Mechanism::server_clock : Mechanism::client_clock,
                   {run_.offset_as(process, at, pattern), failed_attempts()}};
    };
    if (const Fact* grant = last_grant(); grant != nullptr && dominates(run_.clock_offset(grant->process, span_.begin)))
      return blame(grant->process, span_.begin, "{who} last held the lock, with its clock {length} {detail}");
    for (const Exchange* request : requests_)
      for (const ProcessId judge : {request->client, request->server})
        if (request->life.end >= middle && dominates(-run_.clock_offset(judge, middle)))
          return blame(judge, middle, "{who}'s clock was {length} {detail}");
    return std::nullopt;
  }

  const Fact* last_grant() const {
    return run_.last(FactKind::granted, span_.begin, [this](const Fact& fact) { return fact.resource == lock_; });
  }

  /// The last crash of a client that held the lock or waited for it, unless that client's key tells the rest.
  const Condition* crashed_rival() const {
    const Fact* crash = run_.last(FactKind::crashed, span_.begin + span_.length() / 10, [this](const Fact& fact) {
      const Hold* hold = run_.last_attempt(fact.process, lock_, fact.at);
      if (hold == nullptr || hold->release || hold->refused) return false;
      const Fact* grant = last_grant();
      return run_.keys_of(*hold, fact.at).empty() && (grant == nullptr || grant->at <= fact.at || !hold->granted);
    });
    return crash == nullptr ? nullptr
                            : run_.condition(crash->process, Condition::Trouble::crashed, {crash->at, crash->at});
  }

  /// No key and no fault covers the wait.
  Cause refused() const {
    Cause cause{Mechanism::requests_refused, {failed_attempts()}};
    const Fact* grant = last_grant();
    if (const Condition* crash = crashed_rival()) {
      const bool was_holder = grant != nullptr && grant->process == crash->process &&
                              run_.hold(grant->acquisition)->believed_until == crash->span.begin;
      if (was_holder) cause.mechanism = Mechanism::crashed_holder;
      add_fault(cause, run_.crash_as(*crash, was_holder ? "{who} {detail} at {at} without having released the lock"
                                                        : "{who} {detail} at {at}"));
    } else if (const Fact* loss =
                   run_.last(FactKind::memory_lost, span_.begin + span_.length() / 2, [&](const Fact& fact) {
                     return run_.has_role(fact.process, Role::node) &&
                            !run_.keys(lock_, {TrueTime(), fact.at}).empty() &&
                            run_.holders(lock_, {std::max(fact.at, span_.begin) + 1ns, span_.end - 1ns}).empty();
                   })) {
      if (const Condition* restart = run_.condition(loss->process, Condition::Trouble::crashed, {loss->at, loss->at}))
        cause = {Mechanism::lost_in_restart,
                 {run_.crash_as(*restart, "{who} {detail} at {at} and lost its data"), failed_attempts()}};
    } else if (keys_.empty() && grant == nullptr) {
      cause.evidence.push_back({.pattern = ", although nobody had acquired the lock or written its key"});
    } else if (grant != nullptr && std::none_of(keys_.begin(), keys_.end(), [this](const KeyLease* key) {
                 return blocked_by(*key) > 0s || (key->life.begin < span_.begin && key->life.end > span_.begin + 100ms);
               })) {
      cause.evidence.push_back(
          {.pattern = ", although the last holder, {who}, had left no key", .who = grant->process});
    }
    // A fault may have left a client or a server in a state that the trace does not show.
    for (const ProcessId waiter : waiters_)
      if (const Hold* attempt = run_.last_attempt(waiter, lock_, span_.begin);
          attempt != nullptr && !names_fault(cause))
        add_faults_of_attempt(run_, *attempt, span_.begin + span_.length() / 2, cause);
    return cause;
  }

  const CauseIndex& run_;
  const Violation& violation_;
  const std::vector<ProcessId>& waiters_;
  Resource lock_;
  TimeSpan span_;
  std::vector<const KeyLease*> keys_;
  const KeyLease* blocker_ = nullptr;  // the key that was without a holder for longest
  bool is_blocked_ = false;
  Disturbances delays_;                    // of all waiters
  std::vector<const Exchange*> requests_;  // of all waiters, for the lock
};

}  // namespace

Cause cause_of_stuck_lock(const CauseIndex& run, const Violation& violation) {
  return StuckCause(run, violation).find();
}

}  // namespace lockstep::exports
