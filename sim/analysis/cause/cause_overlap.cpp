// Why two clients had one lock: which of them had lost it, and what kept that one from renewing or finishing in time.
#include <utility>

#include "sim/analysis/cause/cause_index.hpp"

namespace lockstep::exports {
namespace {

/// When the lease had last expired by `at` on its holder's clock, or was reported lost.
std::optional<TrueTime> lapse_before(const Hold& hold, TrueTime at) {
  std::optional<TrueTime> expired;
  if (hold.valid_until <= std::min(at, hold.believed_until)) expired = hold.valid_until;
  for (const TimeSpan& lapse : hold.lapses)
    if (lapse.begin <= at && at <= lapse.end) expired = std::min(hold.valid_until, lapse.begin);
  return expired;
}

/// A holder whose lease or session ended at `expired`, and which was still in the critical section at `at`.
class LateHolder {
 public:
  LateHolder(const CauseIndex& run, const Hold& hold, TrueTime expired, TrueTime at)
      : run_(run),
        hold_(hold),
        who_(hold.client),
        expired_(expired),
        at_(at),
        taken_(run.taken_at(hold)),
        unrenewed_{taken_, expired} {
    for (const TrueTime renewed : hold.extended)
      if (renewed < expired) renewal_before_ = std::exchange(unrenewed_.begin, renewed);
  }

  /// A fault of the holder or of its links.
  std::optional<Cause> own_fault() const {
    if (*hold_.granted >= expired_) return late_grant();
    const Disturbance cut = renews() ? run_.network_fault(who_, unrenewed_) : Disturbance();
    const Disturbance silent = run_.pause_of(who_, unrenewed_);
    const Disturbance pause = run_.pause_of(who_, {taken_, hold_.believed_until});
    const bool slept_through = pause && pause.evidence.at <= expired_ && at_ <= pause.evidence.until;
    if (cut.overlap > silent.overlap && !is_negligible(cut)) return not_renewed(Mechanism::renewal_cut_off, cut);
    if (renews() && silent.overlap * 4 >= unrenewed_.length() && silent) return paused(silent);
    if (slept_through || (pause.evidence.at <= at_ && explains_delay(pause.overlap))) return paused(pause);
    return std::nullopt;
  }

  std::optional<Cause> any_fault() const {
    if (std::optional<Cause> cause = own_fault()) return cause;
    if (renews())
      if (const Disturbance servers = run_.server_fault(unrenewed_); !is_negligible(servers))
        return not_renewed(Mechanism::renewal_unanswered, servers);
    if (const Condition* slow = run_.condition(who_, Condition::Trouble::slowed, {taken_, at_}))
      return paused_renewal().value_or(Cause{Mechanism::slowed_past_expiry,
                                             {{.pattern = "{who} was slowed down from {at} to {until}",
                                               .who = who_,
                                               .at = slow->span.begin,
                                               .until = slow->span.end},
                                              expiry()}});
    return store_wait();
  }

  /// The holder's clock lost time, so it misjudged its lease or its timers fired late.
  std::optional<Cause> slow_clock(Duration at_least) const {
    if (run_.condition(who_, Condition::Trouble::suspended, {taken_, at_}) != nullptr)
      return *hold_.granted >= expired_ ? late_grant() : paused(run_.pause_of(who_, {taken_, at_}));
    const Duration lost = -run_.clock_gain(who_, run_.trace.facts()[hold_.grant_fact].clock, {hold_.asked, at_});
    if (lost < at_least) return std::nullopt;
    Evidence clock{.pattern = "{who}'s clock ran slow and lost {length}", .who = who_, .length = lost};
    for (const ClockStep& step : run_.story.clock_steps)
      if (step.process == who_ && -step.by > lost / 2 && hold_.asked <= step.at && step.at <= at_)
        clock = {.pattern = "{who}'s clock jumped back by {length}", .who = who_, .at = step.at, .length = -step.by};
    return Cause{Mechanism::client_clock,
                 {clock, {.pattern = ", so it overestimated its lease, which expired at {at}", .at = expired_}}};
  }

  Cause cause() const {
    if (std::optional<Cause> cause = any_fault()) return *cause;

    if (std::optional<Cause> cause = paused_renewal()) return *cause;
    const Disturbance pause = run_.pause_of(who_, {renewal_before_, expired_});
    if (const Duration late = *hold_.granted - taken_; explains_delay(late) || late * 2 > expired_ - taken_) {
      Cause cause{
          Mechanism::expired_when_granted,
          {{.pattern = "{who}'s acquire returned {length} into its lease", .who = who_, .length = late}, expiry()}};
      if (pause) cause.evidence.insert(cause.evidence.begin(), pause.evidence);
      return cause;
    }
    if (!hold_.not_extended.empty() && hold_.not_extended.front() <= expired_)
      return {Mechanism::renewal_unanswered,
              {{.pattern = "{who}'s renewal failed at {at}", .who = who_, .at = hold_.not_extended.front()}, expiry()}};
    for (const Fact* start : run_.events(FactKind::acquire_started, {*hold_.granted, expired_}))
      if (const Hold* next = run_.hold(start->acquisition);
          next != nullptr && next->client == who_ && next->wait(run_.story.end).end >= expired_)
        return {Mechanism::work_outlasted_lease,
                {{.pattern = "{who} was still waiting for {resource} when its first lease expired at {at}",
                  .who = who_,
                  .at = expired_,
                  .resource = next->resource}}};
    if (!hold_.extended.empty())
      return {Mechanism::work_outlasted_lease, {{.pattern = "{who} did not renew in time", .who = who_}, expiry()}};
    return {Mechanism::work_outlasted_lease,
            {{.pattern = "{who} kept working {length}",
              .who = who_,
              .at = expired_,
              .length = hold_.believed_until - expired_},
             {.pattern = " past its {length} lease without checking for expiry", .length = expired_ - *hold_.granted}}};
  }

  /// Whether it depends on reaching the servers to keep the lock.
  bool renews() const {
    if (run_.idled_out(who_, expired_)) return false;
    if (!hold_.extended.empty() || !hold_.not_extended.empty() || hold_.valid_until == TrueTime::max()) return true;
    // A suspension can delay even the first renewal until another client has the lock.
    const auto requests = run_.sent_by(who_, {*hold_.granted + 1ns, hold_.believed_until - 1ns});
    return std::any_of(requests.begin(), requests.end(), [this](const Fact* request) {
      return run_.has_role(request->peer, Role::node) && (!request->resource || request->resource == hold_.resource);
    });
  }

 private:
  /// The reply to the last renewal may itself have been read late.
  std::optional<Cause> paused_renewal() const {
    const Disturbance pause = run_.pause_of(who_, {renewal_before_, expired_});
    if (renews() && pause.overlap * 4 > expired_ - renewal_before_) return paused(pause);
    return std::nullopt;
  }

  /// A brief fault can break a renewal, but is not blamed if a wait for the store explains the expiry.
  bool is_negligible(const Disturbance& fault) const {
    return !fault || (fault.overlap * 4 < unrenewed_.length() && store_wait());
  }

  /// Whether the holder would have finished in time without this delay. Ordinary latency is not blamed.
  bool explains_delay(Duration delay) const {
    return delay * 100 > expired_ - taken_ && delay > 0s && hold_.believed_until - delay <= at_;
  }

  Evidence expiry() const {
    return {.pattern = "its {detail} expired at {at}, and {who} kept working for another {length}",
            .who = who_,
            .at = expired_,
            .length = hold_.believed_until - expired_,
            .detail = lease_word()};
  }

  const char* lease_word() const { return run_.has_session(hold_) ? "session" : "lease"; }

  Cause paused(const Disturbance& pause) const {
    return {
        Mechanism::paused_past_expiry,
        {pause.evidence,
         {.pattern = run_.has_session(hold_) ? "its session expired at {at}, unnoticed"
                                             : "its lease expired at {at}, while it was still in the critical section",
          .who = who_,
          .at = expired_}}};
  }

  Cause not_renewed(Mechanism mechanism, const Disturbance& fault) const {
    return {mechanism, {fault.evidence, {.pattern = ", so {who} could not renew", .who = who_}, expiry()}};
  }

  Cause late_grant() const {
    const TimeSpan wait{hold_.asked, *hold_.granted};
    if (const Disturbance pause = run_.pause_of(who_, wait))
      return {Mechanism::expired_when_granted,
              {pause.evidence, {.pattern = ", and its lease expired before it read the replies"}}};
    Cause cause{Mechanism::expired_when_granted, {}};
    if (const Disturbance cut = run_.network_fault(who_, wait))
      cause.evidence.push_back(cut.evidence);
    else if (const Disturbance servers = run_.server_fault(wait))
      cause.evidence.push_back(servers.evidence);
    cause.evidence.push_back(
        {.pattern = "{who}'s lease had already expired when its acquire returned", .who = who_, .at = expired_});
    return cause;
  }

  std::optional<Cause> store_wait() const {
    const std::vector<Exchange>& all = run_.story.exchanges;
    auto one = std::partition_point(all.begin(), all.end(),
                                    [this](const Exchange& early) { return early.life.begin < *hold_.granted; });
    Duration waited{0};
    const Exchange* longest = nullptr;
    for (; one != all.end() && one->life.begin < hold_.believed_until; ++one) {
      if (one->client != who_ || !run_.has_role(one->server, Role::store)) continue;
      waited += one->life.length();
      if (one->life.begin <= at_ && (longest == nullptr || one->life.length() > longest->life.length()))
        longest = &*one;
    }
    if (longest == nullptr || !explains_delay(waited)) return std::nullopt;
    const TimeSpan wait = longest->life;
    for (const Fact* write : run_.events(FactKind::store_written, {at_, longest->executed.value_or(run_.story.end)}))
      if (write->message == longest->message)
        return Cause{Mechanism::delayed_write,
                     {{.pattern = "{who} sent a write at {at}, and it was in flight for {length}",
                       .who = who_,
                       .at = wait.begin,
                       .length = write->at - wait.begin},
                      {.pattern = "its {detail} expired at {at}", .at = expired_, .detail = lease_word()}}};
    return Cause{Mechanism::slow_store,
                 {{.pattern = "{who} waited for {whom} from {at} to {until}",
                   .who = who_,
                   .whom = longest->server,
                   .at = wait.begin,
                   .until = wait.end},
                  expiry()}};
  }

  const CauseIndex& run_;
  const Hold& hold_;
  ProcessId who_;
  TrueTime expired_, at_, taken_;
  TrueTime renewal_before_ = taken_;  // the last but one
  TimeSpan unrenewed_;                // from the last successful renewal to the expiry
};

/// The holder's own clock, or its library, says that the lease is over.
Cause lapsed_lease(const CauseIndex& run, const Hold& first, const Hold& second, TrueTime expired, TrueTime at) {
  const LateHolder holder(run, first, expired, at);
  // A renewal also fails when the key is gone already; then what removed the key is the cause.
  if (holder.renews()) {
    if (std::optional<Cause> loss = cause_of_key_loss(run, first, second, at);
        loss && loss->evidence.front().at <= expired) {
      const bool may_be_expiry =
          loss->mechanism == Mechanism::server_clock || loss->mechanism == Mechanism::foreign_overwrite;
      return may_be_expiry ? holder.any_fault().value_or(*loss) : *loss;
    }
    if (std::optional<Cause> clock = holder.slow_clock((expired - *first.granted) / 10 + 1ms)) return *clock;
  }
  return holder.cause();
}

/// The holder renewed keys that were no longer its own, and took that for success.
std::optional<Cause> mistaken_renewal(const CauseIndex& run, const Hold& one, const Hold& other, TrueTime at) {
  if (one.token == other.token) return std::nullopt;
  for (const Fact* renewal : run.events(FactKind::key_retimed, {other.asked, at}))
    if (renewal->peer == one.client && renewal->resource == one.resource && renewal->token == other.token &&
        renewal->at >= run.taken_at(one))
      return Cause{
          Mechanism::foreign_renewal,
          {{.pattern = "{who}'s keys were gone; {who} renewed {whom}'s keys at {at}, mistaking them for its own",
            .who = one.client,
            .whom = other.client,
            .at = renewal->at}}};
  return std::nullopt;
}

/// A lease without an end cannot expire, unless it is a session.
bool can_expire(const CauseIndex& run, const Hold& hold) {
  return hold.valid_until != TrueTime::max() || run.has_session(hold);
}

/// Whether the key was old enough at `at` for another client to take it for expired. A younger one lost a race.
bool may_look_expired(const CauseIndex& run, const Hold& hold, TrueTime at) {
  if (hold.valid_until == TrueTime::max()) return run.has_session(hold);
  const TrueTime confirmed = hold.extended.empty() ? *hold.granted : hold.extended.back();
  return (at - run.taken_at(hold)) * 2 >= hold.valid_until - confirmed;
}

/// The holder considers its lease valid, but the service does not. Nothing: its keys are all there.
std::optional<Cause> unnoticed_loss(const CauseIndex& run, const Hold& first, const Hold& second, TrueTime at) {
  if (std::optional<Cause> loss = cause_of_key_loss(run, first, second, at)) {
    if (loss->mechanism != Mechanism::foreign_overwrite || !can_expire(run, first)) return loss;
    // Some locks expire by being overwritten. Then the cause is whatever made the lease look expired.
    const Evidence& act = *std::find_if(loss->evidence.begin(), loss->evidence.end(),
                                        [&](const Evidence& evidence) { return evidence.whom == first.client; });
    const LateHolder holder(run, first, act.at, at);
    if (std::optional<Cause> clock = holder.slow_clock(10ms)) return clock;
    if (const Duration ahead = run.clock_offset(act.group.front(), act.at);
        ahead >= first.valid_until - at && run.clock_offset(act.who, act.at) < first.valid_until - at)
      return Cause{Mechanism::server_clock,
                   {{.pattern = "{group}'s clock was {length} ahead, so {who}",
                     .who = act.who,
                     .group = act.group,
                     .length = ahead},
                    act}};
    if (!may_look_expired(run, first, act.at)) return loss;
    const bool is_unexplained = loss->evidence.size() == 2 && (holder.renews() || *first.granted >= act.at);
    return is_unexplained ? holder.own_fault().value_or(*loss) : *loss;
  }
  Evidence end{.pattern = "{who}'s key expired on {group} at {at}, while {who} still considered its lease valid",
               .who = first.client};
  bool is_session = run.has_session(first);
  for (const KeyLease* key : run.keys_of(first, at)) {
    const bool is_revoked = key->end == KeyLease::End::deleted && !key->ended_by;
    if (key->life.end > at || (key->end != KeyLease::End::expired && !is_revoked)) continue;
    is_session = is_session || is_revoked;
    end.group.push_back(key->node);
    end.at = std::max(end.at, key->life.end);
  }
  if (end.group.empty()) return std::nullopt;
  if (std::optional<Cause> cause = mistaken_renewal(run, first, second, at)) return cause;

  const LateHolder holder(run, first, end.at, at);
  if (std::optional<Cause> cause = holder.slow_clock(is_session ? 100ms : 10us)) return cause;
  if (const Duration behind = -run.clock_offset(first.client, run.taken_at(first)); behind >= first.valid_until - at)
    return Cause{Mechanism::client_clock,
                 {{.pattern = "{who}'s clock was {length} behind", .who = first.client, .length = behind}, end}};
  if (const Duration ahead = run.clock_offset(second.client, at); ahead >= first.valid_until - at)
    return Cause{Mechanism::client_clock,
                 {{.pattern = "{who}'s clock was {length} ahead, so it considered {whom}'s lease expired at {at}",
                   .who = second.client,
                   .whom = first.client,
                   .at = end.at,
                   .length = ahead}}};
  if (std::optional<Cause> cause = holder.any_fault()) {
    const auto renewed = std::upper_bound(first.extended.begin(), first.extended.end(), end.at);
    if (!is_session && renewed != first.extended.end() && *renewed <= at)
      cause->evidence.push_back(
          {.pattern = "yet {who}'s lock reported a successful renewal at {at}", .who = first.client, .at = *renewed});
    return cause;
  }
  if (is_session) end.pattern = "{group} revoked {who}'s lock at {at}, and {who} did not notice";
  if (run.idled_out(first.client, end.at)) end.pattern = "{group} ended {who}'s idle session at {at}, unnoticed";
  return Cause{is_session ? Mechanism::session_ended : Mechanism::lease_overestimated, {end}};
}

/// No key was lost. Servers record none for some holders, such as all readers but the first.
Cause granted_anyway(const CauseIndex& run, const Hold& first, const Hold& second, TrueTime at) {
  const std::vector<const KeyLease*> keys = run.keys_of(first, at), others = run.keys_of(second, at);
  if (keys.empty()) {
    for (const Fact* loss : run.events(FactKind::memory_lost, {first.asked, at}))
      if (run.has_role(loss->process, Role::node))
        return {Mechanism::lost_in_restart,
                {{.pattern = "{who} lost its data at {at}, and with it {whom}'s lock",
                  .who = loss->process,
                  .whom = first.client,
                  .at = loss->at}}};
    if (*first.granted < at && can_expire(run, first))
      if (std::optional<Cause> cause = LateHolder(run, first, at, at).own_fault()) return *cause;
    return {Mechanism::granted_while_held,
            {{.pattern = "{who}'s acquire succeeded at {at}, but locked nothing that excluded {whom}",
              .who = first.client,
              .whom = second.client,
              .at = *first.granted}}};
  }
  Evidence held{.pattern = "{who} held the lock on {group}", .who = first.client};
  Evidence taken{.pattern = ", and {who} acquired it on {group} only", .who = second.client, .at = at};
  for (const KeyLease* key : keys) held.group.push_back(key->node);
  for (const KeyLease* key : others) taken.group.push_back(key->node);
  if (!others.empty() && std::find_first_of(held.group.begin(), held.group.end(), taken.group.begin(),
                                            taken.group.end()) == held.group.end())
    return {Mechanism::disjoint_quorums, {held, taken}};
  taken.pattern = ", but {who}'s acquire succeeded anyway at {at}";
  return {Mechanism::granted_while_held, {held, taken}};
}

}  // namespace

Cause cause_of_overlap(const CauseIndex& run, const Hold& one, const Hold& other, TrueTime at) {
  const bool in_order = std::pair(run.taken_at(one), one.grant_fact) < std::pair(run.taken_at(other), other.grant_fact);
  const Hold& first = in_order ? one : other;
  const Hold& second = in_order ? other : one;
  std::vector<const Hold*> suspects{&first, &second};
  if (first.others_max > 0 && second.others_max > 0)  // a semaphore: any holder may have lost its permit
    for (const Hold* holder : run.holders(first.resource, {at, at})) suspects.push_back(holder);
  const auto rival_of = [&](const Hold* suspect) -> const Hold& { return suspect == &second ? first : second; };
  for (const Hold* suspect : suspects)
    if (const std::optional<TrueTime> expired = lapse_before(*suspect, at))
      return lapsed_lease(run, *suspect, rival_of(suspect), *expired, at);
  for (const Hold* suspect : suspects)
    if (std::optional<Cause> cause = unnoticed_loss(run, *suspect, rival_of(suspect), at)) return *cause;
  return granted_anyway(run, first, second, at);
}

}  // namespace lockstep::exports
