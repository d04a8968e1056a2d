#include "lab/analysis/cause/late_holder.hpp"

#include "sim/services/list/words.hpp"

namespace lockstep::exports {

std::optional<TrueTime> lapse_before(const Hold& hold, TrueTime at) {
  std::optional<TrueTime> expired;
  if (hold.valid_until <= std::min(at, hold.believed_until)) expired = hold.valid_until;
  for (const TimeSpan& lapse : hold.lapses)
    if (lapse.begin <= at && at <= lapse.end) expired = std::min(hold.valid_until, lapse.begin);
  return expired;
}

LateHolder::LateHolder(const CauseIndex& run, const Hold& hold, TrueTime expired, TrueTime at)
    : run_(run), hold_(hold), who_(hold.client), expired_(expired), at_(at), taken_(run.taken_at(hold)) {
  // A lease counts from the request that began or last renewed it, however late the reply was read.
  const auto renewal = std::lower_bound(hold.extended.begin(), hold.extended.end(), expired);
  const TrueTime confirmed = renewal == hold.extended.begin() ? taken_ : *std::prev(renewal);
  since_ = taken_;
  const auto is_wait_in_queue = [&](const Exchange& one) {
    return one.executed && *one.executed < taken_ && words_of(run.trip_of(one).operation).use != Use::locking;
  };
  for (const Exchange* request : run.requests(who_, {taken_, confirmed}))
    if (run.has_role(request->server, Role::node) && request->life.begin < confirmed && !is_wait_in_queue(*request) &&
        (confirmed == taken_ || request->life.end <= confirmed))
      since_ = request->life.begin;
}

std::optional<Cause> LateHolder::any_fault() const {
  if (*hold_.granted >= expired_) return late_grant();
  const Disturbances faults = needed_faults();
  if (faults.empty()) return store_wait();
  // A fault of the servers may last long, yet cost a holder that does not renew only one timeout of its acquire.
  Disturbances direct = faults;
  std::erase_if(direct, [this](const Disturbance& one) { return !one.fault->hits(who_) && !is_at_store(one); });
  Cause cause = because_of(longest(faults));
  if (cause.mechanism == Mechanism::work_outlasted_lease && !direct.empty()) cause = because_of(longest(direct));
  add_faults(cause, faults);
  return cause;
}

std::optional<Cause> LateHolder::slow_clock(Duration at_least) const {
  if (run_.condition(who_, Condition::Trouble::suspended, {taken_, at_}) != nullptr)
    if (const Disturbance pause = run_.pause_of(who_, {taken_, at_}))
      return *hold_.granted >= expired_ ? late_grant() : because_of(pause);
  Cause cause{Mechanism::client_clock, run_.clock_faults(who_, clock(), {hold_.asked, at_}, -1, at_least)};
  if (cause.evidence.empty()) return std::nullopt;
  cause.evidence.push_back(expiry());
  return cause;
}

std::optional<Cause> LateHolder::fast_clock() const {
  Cause cause{Mechanism::client_clock,
              run_.clock_faults(who_, clock(), {since_, expired_}, 1, (expired_ - since_) / 2)};
  if (cause.evidence.empty()) return std::nullopt;
  cause.evidence.push_back(expiry());
  cause.evidence.push_back({.pattern = " on its own clock"});
  return cause;
}

Cause LateHolder::cause() const {
  if (std::optional<Cause> cause = any_fault()) return *cause;
  if (const Duration late = *hold_.granted - taken_; explains_delay(late) || late * 2 > expired_ - taken_)
    return {Mechanism::expired_when_granted, {late_return(), expiry()}};
  if (!hold_.not_extended.empty() && hold_.not_extended.front() <= expired_)
    return {Mechanism::renewal_unanswered,
            {{.pattern = "{who}'s renewal failed at {at}", .who = who_, .at = hold_.not_extended.front()}, expiry()}};
  for (const Exchange* request : run_.requests(who_, {std::max(since_, *hold_.granted) + 1ns, expired_}))
    if (request->reply && run_.trip_of(*request).resource == hold_.resource &&
        run_.story.trips[*request->reply].outcome == Outcome::no && request->life.begin > *hold_.granted)
      return {Mechanism::renewal_unanswered,
              {{.pattern = "{who}'s request at {at} was refused by {whom}",
                .who = who_,
                .whom = request->server,
                .at = request->life.begin,
                .event = FactKind::message_sent,
                .label = "{whom} refuses its request"},
               expiry()}};
  for (const Fact* start : run_.events(FactKind::acquire_started, {*hold_.granted, expired_}))
    if (const Hold* next = run_.hold(start->acquisition);
        next != nullptr && next->client == who_ && next->wait(run_.story.end).end >= expired_)
      return {Mechanism::work_outlasted_lease,
              {{.pattern = "{who} was still waiting for {resource} when its first lease expired at {at}",
                .who = who_,
                .at = expired_,
                .resource = next->resource,
                .kind = Evidence::Kind::expiry}}};
  // The work is not to blame if a pause took most of the lease, whatever prolonged the overrun afterwards.
  if (const Disturbance pause = run_.pause_of(who_, {*hold_.granted, expired_});
      pause.overlap * 10 > (expired_ - *hold_.granted) * 9)
    return because_of(pause);
  if (const Disturbance pause = run_.pause_of(who_, {hold_.asked, *hold_.granted});
      pause.overlap > (expired_ - *hold_.granted) * 9)
    return {Mechanism::expired_when_granted, {pause.evidence, expiry()}};
  if (!hold_.extended.empty()) return {Mechanism::work_outlasted_lease, {expiry()}};
  if (const std::optional<Evidence> call = inner_call()) return {Mechanism::work_outlasted_lease, {*call, expiry()}};
  // The work has outlasted the lease only if it would not have fitted without the delay either.
  const auto after = [this](Duration delay) {
    return hold_.believed_until - delay <= expired_ ? Mechanism::expired_when_granted : Mechanism::work_outlasted_lease;
  };
  if ((*hold_.granted - taken_) * 10 > expired_ - taken_)
    return {after(*hold_.granted - taken_), {late_return(), expiry()}};
  // A pause may have used up part of the lease before the key was written.
  if (const Disturbance pause = run_.pause_of(who_, {hold_.asked, *hold_.granted}))
    return {after(pause.effect.end + 100ms >= taken_ ? pause.overlap : 0s), {expiry()}};
  return {Mechanism::work_outlasted_lease, {expiry()}};
}

bool LateHolder::renews() const {
  if (run_.idled_out(who_, expired_)) return false;
  if (!hold_.extended.empty() || !hold_.not_extended.empty() || hold_.valid_until == TrueTime::max()) return true;
  // A suspension can delay even the first renewal until another client has the lock.
  const auto requests = run_.sent_by(who_, {*hold_.granted + 1ns, hold_.believed_until - 1ns});
  return std::any_of(requests.begin(), requests.end(), [this](const Fact* request) {
    return run_.has_role(request->peer, Role::node) && (!request->resource || request->resource == hold_.resource);
  });
}

std::optional<Evidence> LateHolder::inner_call() const {
  for (const Fact* start : run_.events(FactKind::acquire_started, {*hold_.granted, expired_})) {
    const Hold* inner = run_.hold(start->acquisition);
    if (inner == nullptr || inner == &hold_ || inner->client != who_) continue;
    const TimeSpan wait = inner->wait(run_.story.end);
    Evidence call{.pattern = "{who}'s acquire of {resource} lasted from {at} to {until}{if_run_ended}",
                  .who = who_,
                  .at = wait.begin,
                  .until = wait.end,
                  .resource = inner->resource};
    if (explains_delay(wait.length())) return call;
    const Fact* end = run_.last(FactKind::released, hold_.believed_until,
                                [inner](const Fact& one) { return one.acquisition == inner->acquisition; });
    if (end == nullptr || !inner->granted || !explains_delay(end->at - inner->believed_until)) continue;
    call.pattern = "{who}'s release of {resource} lasted from {at} to {until}{if_run_ended}";
    call.at = inner->believed_until;
    call.until = end->at;
    return call;
  }
  return std::nullopt;
}

bool LateHolder::surely_renews() const {
  if (!hold_.extended.empty() || !hold_.not_extended.empty() || hold_.valid_until == TrueTime::max()) return true;
  const auto starts = run_.events(FactKind::acquire_started, {*hold_.granted, expired_});
  return renews() &&
         std::none_of(starts.begin(), starts.end(), [this](const Fact* one) { return one->process == who_; });
}

bool LateHolder::is_at_store(const Disturbance& fault) const {
  return fault.request != nullptr && run_.has_role(fault.request->server, Role::store);
}

Disturbances LateHolder::needed_faults() const {
  Disturbances faults;
  if (renews()) {
    const TimeSpan lease{since_, expired_};
    // No renewal could have outlasted such a pause.
    if (const Disturbance pause = run_.pause_of(who_, {since_, at_});
        pause.overlap > lease.length() && pause.effect.begin >= *hold_.granted)
      return {pause};
    faults = run_.delays_of(who_, lease);
    // A connection that was opened during an earlier fault may end for another reason.
    std::erase_if(faults, [this](const Disturbance& one) {
      return one.request != nullptr && one.request->executed &&
             std::max(*one.request->executed, one.fault->recovered) < hold_.asked;
    });
    for (Disturbance& one : faults)  // a fault may cut it off from the store and the servers alike
      if (const Disturbance cut = run_.network_fault(who_, lease); is_at_store(one) && cut.fault == one.fault)
        one = cut;
    if (run_.has_session(hold_) && faults.empty())  // its heartbeats may not be in the trace
      for (const Disturbance& fault : {run_.network_fault(who_, lease), run_.server_fault(lease)})
        if (fault.overlap * 4 > lease.length()) faults.push_back(fault);
    // A brief fault matters only if it breaks a request.
    const Duration most = longest(faults).overlap;
    std::erase_if(faults, [&](const Disturbance& one) {
      if (is_at_store(one) || one.fault->is(Condition::Trouble::slowed)) return true;
      if (one.request != nullptr && !run_.is_answered(*one.request)) return one.overlap * 20 < most;
      return one.overlap * 8 < lease.length() && (one.overlap < most || one.effect.end < expired_);
    });
    if (!faults.empty()) return faults;
  }
  faults = run_.delays_of(who_, {since_, hold_.believed_until});
  std::erase_if(faults, [&](const Disturbance& one) {
    if (one.request != nullptr && !is_at_store(one) && one.effect.begin >= *hold_.granted) return true;
    const bool covers_expiry = one.effect.begin <= expired_ && at_ <= one.effect.end;
    return one.effect.begin > at_ || !(explains_delay(one.overlap) || (covers_expiry && one.is_pause()));
  });
  return faults;
}

Cause LateHolder::because_of(const Disturbance& fault) const {
  if (fault.is_pause() && fault.fault->hits(who_)) {
    Evidence end = expiry();
    // A suspended holder's own clock shows no expiry.
    if (fault.fault->is(Condition::Trouble::suspended) || run_.has_session(hold_))
      end.detail = std::string(run_.has_session(hold_) ? "session" : "lease") + end_verb();
    return {Mechanism::paused_past_expiry, {fault.evidence, end}};
  }
  if (fault.fault->hits(who_)) return {Mechanism::slowed_past_expiry, {fault.evidence, expiry()}};
  if (is_at_store(fault)) return store_wait().value_or(Cause{Mechanism::slow_store, {fault.evidence, expiry()}});
  const bool delays_acquire =
      fault.request != nullptr && fault.request->life.begin < *hold_.granted && fault.fault->span.end <= *hold_.granted;
  const bool returned_late = !surely_renews() && (*hold_.granted - taken_) * 2 > expired_ - taken_;
  if (fault.effect.end <= *hold_.granted || delays_acquire || returned_late)
    return {Mechanism::expired_when_granted, {fault.evidence, late_return(), expiry()}};
  Cause cause{!surely_renews()     ? Mechanism::work_outlasted_lease
              : fault.evidence.who ? Mechanism::renewal_cut_off
                                   : Mechanism::renewal_unanswered,
              {fault.evidence}};
  if (const std::optional<Evidence> call = surely_renews() ? first_disturbed_request() : inner_call())
    cause.evidence.push_back(*call);
  cause.evidence.push_back(expiry());
  return cause;
}

std::optional<Evidence> LateHolder::first_disturbed_request() const {
  const std::vector<const Exchange*> requests = run_.requests(who_, {*hold_.granted, expired_ - 1ns});
  const auto first = std::find_if(requests.begin(), requests.end(), [this](const Exchange* one) {
    return run_.has_role(one->server, Role::node) && one->life.begin >= std::max(since_, *hold_.granted) &&
           !run_.delays_of(*one).empty();
  });
  if (first == requests.end()) return std::nullopt;
  const Exchange& request = **first;
  const bool is_in_time = run_.is_answered(request) && request.life.end <= expired_;
  return Evidence{.pattern = is_in_time ? "{who} waited for {whom} from {at} to {until}{if_run_ended}"
                                        : "{who}'s request at {at} got no result from {whom} in time",
                  .who = who_,
                  .whom = request.server,
                  .at = request.life.begin,
                  .until = is_in_time ? request.life.end : request.life.begin,
                  .event = FactKind::message_sent};
}

bool LateHolder::explains_delay(Duration delay) const {
  return delay * 100 > expired_ - taken_ && delay > 0s && hold_.believed_until - delay <= at_;
}

Evidence LateHolder::expiry() const {
  return {.pattern = "{who}'s {detail} at {at}",
          .who = who_,
          .at = expired_,
          .detail = ending(),
          .kind = Evidence::Kind::expiry};
}

std::string LateHolder::ending() const {
  const bool outlasts_key =
      hold_.valid_until > at_ && hold_.valid_until != TrueTime::max() && lapse_before(hold_, at_) != expired_;
  for (const KeyLease* key : run_.keys_of(hold_, at_))
    if (key->end == KeyLease::End::overwritten && key->life.end == expired_) return "key was overwritten as expired";
  return std::string(run_.has_session(hold_) ? "session" : outlasts_key ? "key" : "lease") + end_verb();
}

Evidence LateHolder::late_return() const {
  return {.pattern = "{who}'s acquire returned {length} into its lease",
          .who = who_,
          .at = *hold_.granted,
          .until = *hold_.granted + 1ns,
          .length = *hold_.granted - taken_,
          .event = FactKind::granted,
          .label = "acquire returns {length} into its lease"};
}

Cause LateHolder::late_grant() const {
  Cause cause{Mechanism::expired_when_granted,
              {{.pattern = "{who}'s lease had already expired when its acquire returned",
                .who = who_,
                .at = expired_,
                .until = *hold_.granted + 1ns,
                .kind = Evidence::Kind::expiry}}};
  Disturbances faults = run_.delays_of(who_, {hold_.asked, *hold_.granted});
  const Disturbance most = longest(faults);
  std::erase_if(faults, [&most](const Disturbance& one) { return one.overlap * 10 < most.overlap; });
  if (const Disturbance pause = run_.pause_of(who_, {taken_, *hold_.granted}); pause.overlap * 2 > most.overlap)
    add_fault(cause, pause.evidence);
  if (most) add_fault(cause, most.evidence);
  add_faults(cause, faults);
  return cause;
}

std::optional<Cause> LateHolder::store_wait() const {
  Duration waited{0};
  const Exchange* slowest = nullptr;
  for (const Exchange* one : run_.requests(who_, hold_.belief())) {
    if (one->life.begin < *hold_.granted || !run_.has_role(one->server, Role::store)) continue;
    waited += one->life.length();
    if (one->life.begin <= at_ && (slowest == nullptr || one->life.length() > slowest->life.length())) slowest = one;
  }
  if (slowest == nullptr || !explains_delay(waited) || waited * 20 < at_ - expired_) return std::nullopt;
  const TimeSpan wait = slowest->life;
  for (const Fact* write : run_.events(FactKind::store_written, {at_, slowest->executed.value_or(run_.story.end)}))
    if (write->message == slowest->message)
      return Cause{Mechanism::delayed_write,
                   {{.pattern = "{who} sent a write at {at}, and it was in flight for {length}",
                     .who = who_,
                     .at = wait.begin,
                     .length = write->at - wait.begin,
                     .event = FactKind::message_sent,
                     .label = "sends a write, in flight for {length}"},
                    expiry()}};
  return Cause{Mechanism::slow_store,
               {{.pattern = "{who} waited for {whom} from {at} to {until}{if_run_ended}",
                 .who = who_,
                 .whom = slowest->server,
                 .at = wait.begin,
                 .until = wait.end,
                 .event = FactKind::message_sent},
                expiry()}};
}

}  // namespace lockstep::exports
