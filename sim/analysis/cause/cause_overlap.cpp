// Why two clients had one lock: which of them had lost it, and what kept that one from renewing or finishing in time.
#include <utility>

#include "sim/analysis/cause/cause_index.hpp"
#include "sim/services/list/words.hpp"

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

/// Whether the clocks show that the lease was over at its grant. They may leave out a step that the failure does not
/// need.
bool is_granted_expired(const CauseIndex& run, const Hold& hold) {
  const Fact& grant = run.trace.facts()[hold.grant_fact];
  return run.story.clocks.read(hold.client, grant.clock, grant.at) >= Duration(grant.value);
}

/// Only a real library opens sockets.
bool is_real_library(const CauseIndex& run, const Hold& hold) {
  const auto requests = run.sent_by(hold.client, {TrueTime(), *hold.granted});
  return std::any_of(requests.begin(), requests.end(),
                     [](const Fact* request) { return name_of(request->operation) == "TCP connect"; });
}

/// A real library has renewed its key without reporting it, so the validity time that it stated says nothing.
bool renews_silently(const CauseIndex& run, const Hold& hold, TrueTime at) {
  if (!hold.extended.empty() || !hold.not_extended.empty()) return false;
  const auto is_renewed = [&hold](const KeyLease* key) {
    return !key->retimed.empty() && key->retimed.back() > *hold.granted && key->life.end > hold.valid_until;
  };
  const std::vector<const KeyLease*> keys = run.keys_of(hold, at);
  return std::any_of(keys.begin(), keys.end(), is_renewed) && is_real_library(run, hold);
}

/// A holder whose lease or session ended at `expired`, and which was still in the critical section at `at`.
class LateHolder {
 public:
  LateHolder(const CauseIndex& run, const Hold& hold, TrueTime expired, TrueTime at)
      : run_(run), hold_(hold), who_(hold.client), expired_(expired), at_(at), taken_(run.taken_at(hold)) {
    // A lease counts from the request that began or last renewed it, however late the reply was read.
    const auto renewal = std::lower_bound(hold.extended.begin(), hold.extended.end(), expired);
    const TrueTime confirmed = renewal == hold.extended.begin() ? taken_ : *std::prev(renewal);
    since_ = taken_;
    for (const Exchange* request : run.requests(who_, {taken_, confirmed}))
      if (run.has_role(request->server, Role::node) && request->life.begin < confirmed &&
          (confirmed == taken_ || request->life.end <= confirmed))
        since_ = request->life.begin;
  }

  /// The fault that kept the holder from renewing or finishing in time, if any did.
  std::optional<Cause> any_fault() const {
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

  /// The holder's clock lost time, so it misjudged its lease or its timers fired late.
  std::optional<Cause> slow_clock(Duration at_least) const {
    if (run_.condition(who_, Condition::Trouble::suspended, {taken_, at_}) != nullptr)
      if (const Disturbance pause = run_.pause_of(who_, {taken_, at_}))
        return *hold_.granted >= expired_ ? late_grant() : because_of(pause);
    Cause cause{Mechanism::client_clock, run_.clock_faults(who_, clock(), {hold_.asked, at_}, -1, at_least)};
    if (cause.evidence.empty()) return std::nullopt;
    cause.evidence.push_back({.pattern = ", so it overestimated its lease, which expired at {at}", .at = expired_});
    return cause;
  }

  /// The holder's clock gained time, so it gave up a lease that it would have renewed.
  std::optional<Cause> fast_clock() const {
    Cause cause{Mechanism::client_clock,
                run_.clock_faults(who_, clock(), {since_, expired_}, 1, (expired_ - since_) / 2)};
    if (cause.evidence.empty()) return std::nullopt;
    cause.evidence.push_back({.pattern = ", so by that clock "});
    cause.evidence.push_back(expiry());
    return cause;
  }

  Cause cause() const {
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
                {{.pattern = "{who}'s request at {at} was refused by {whom}, and it did not renew in time",
                  .who = who_,
                  .whom = request->server,
                  .at = request->life.begin},
                 expiry()}};
    for (const Fact* start : run_.events(FactKind::acquire_started, {*hold_.granted, expired_}))
      if (const Hold* next = run_.hold(start->acquisition);
          next != nullptr && next->client == who_ && next->wait(run_.story.end).end >= expired_)
        return {Mechanism::work_outlasted_lease,
                {{.pattern = "{who} was still waiting for {resource} when its first lease expired at {at}",
                  .who = who_,
                  .at = expired_,
                  .resource = next->resource}}};
    // The work is not to blame if a pause took most of the lease, whatever prolonged the overrun afterwards.
    if (const Disturbance pause = run_.pause_of(who_, {*hold_.granted, expired_});
        pause.overlap * 10 > (expired_ - *hold_.granted) * 9)
      return because_of(pause);
    if (const Disturbance pause = run_.pause_of(who_, {hold_.asked, *hold_.granted});
        pause.overlap > (expired_ - *hold_.granted) * 9)
      return {Mechanism::expired_when_granted, {pause.evidence, expiry()}};
    if (!hold_.extended.empty())
      return {Mechanism::work_outlasted_lease, {{.pattern = "{who} did not renew in time", .who = who_}, expiry()}};
    if (const std::optional<Evidence> call = inner_call()) return {Mechanism::work_outlasted_lease, {*call, expiry()}};
    // The work has outlasted the lease only if it would not have fitted without the delay either.
    const auto after = [this](Duration delay) {
      return hold_.believed_until - delay <= expired_ ? Mechanism::expired_when_granted
                                                      : Mechanism::work_outlasted_lease;
    };
    if ((*hold_.granted - taken_) * 10 > expired_ - taken_)
      return {after(*hold_.granted - taken_), {late_return(), expiry()}};
    // A pause may have used up part of the lease before the key was written.
    if (const Disturbance pause = run_.pause_of(who_, {hold_.asked, *hold_.granted}))
      return {after(pause.effect.end + 100ms >= taken_ ? pause.overlap : 0s),
              {{.pattern = "{who}'s acquire returned with {length} of its lease left",
                .who = who_,
                .length = expired_ - *hold_.granted},
               expiry()}};
    return {Mechanism::work_outlasted_lease,
            {{.pattern = "{who} kept working {length}",
              .who = who_,
              .at = expired_,
              .length = hold_.believed_until - expired_},
             {.pattern = hold_.end == Hold::End::abandoned ? " past its {length} lease"
                                                           : " past its {length} lease without checking for expiry",
              .length = expired_ - *hold_.granted}}};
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
  /// A further acquire or release, without which the holder would have left in time.
  std::optional<Evidence> inner_call() const {
    for (const Fact* start : run_.events(FactKind::acquire_started, {*hold_.granted, expired_})) {
      const Hold* inner = run_.hold(start->acquisition);
      if (inner == nullptr || inner == &hold_ || inner->client != who_) continue;
      const TimeSpan wait = inner->wait(run_.story.end);
      Evidence call{.pattern = "{who}'s acquire of {resource} lasted from {at} to {until}",
                    .who = who_,
                    .at = wait.begin,
                    .until = wait.end,
                    .resource = inner->resource};
      if (explains_delay(wait.length())) return call;
      const Fact* end = run_.last(FactKind::released, hold_.believed_until,
                                  [inner](const Fact& one) { return one.acquisition == inner->acquisition; });
      if (end == nullptr || !inner->granted || !explains_delay(end->at - inner->believed_until)) continue;
      call.pattern = "{who}'s release of {resource} lasted from {at} to {until}";
      call.at = inner->believed_until;
      call.until = end->at;
      return call;
    }
    return std::nullopt;
  }

  /// Requests that name no lock may be those of another lock.
  bool surely_renews() const {
    if (!hold_.extended.empty() || !hold_.not_extended.empty() || hold_.valid_until == TrueTime::max()) return true;
    const auto starts = run_.events(FactKind::acquire_started, {*hold_.granted, expired_});
    return renews() &&
           std::none_of(starts.begin(), starts.end(), [this](const Fact* one) { return one->process == who_; });
  }
  ClockKind clock() const { return run_.trace.facts()[hold_.grant_fact].clock; }
  bool is_at_store(const Disturbance& fault) const {
    return fault.request != nullptr && run_.has_role(fault.request->server, Role::store);
  }

  Disturbances needed_faults() const {
    Disturbances faults;
    if (renews()) {
      const TimeSpan lease{since_, expired_};
      // No renewal could have outlasted such a pause.
      if (const Disturbance pause = run_.pause_of(who_, {since_, at_});
          pause.overlap > lease.length() && pause.effect.begin >= *hold_.granted)
        return {pause};
      faults = run_.delays_of(who_, lease);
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

  Cause because_of(const Disturbance& fault) const {
    if (fault.is_pause() && fault.fault->hits(who_))
      return {Mechanism::paused_past_expiry,
              {fault.evidence,
               {.pattern = run_.has_session(hold_) && !is_reported()
                               ? "its {detail} at {at}, unnoticed"
                               : "its {detail} at {at}, while it was still in the critical section",
                .who = who_,
                .at = expired_,
                .detail = std::string(run_.has_session(hold_) ? "session" : "lease") + end_verb()}}};
    if (fault.fault->hits(who_)) return {Mechanism::slowed_past_expiry, {fault.evidence, expiry()}};
    if (is_at_store(fault)) return store_wait().value_or(Cause{Mechanism::slow_store, {fault.evidence, expiry()}});
    const bool delays_acquire = fault.request != nullptr && fault.request->life.begin < *hold_.granted &&
                                fault.fault->span.end <= *hold_.granted;
    const bool returned_late = !surely_renews() && (*hold_.granted - taken_) * 2 > expired_ - taken_;
    if (fault.effect.end <= *hold_.granted || delays_acquire || returned_late)
      return {Mechanism::expired_when_granted, {fault.evidence, late_return(), expiry()}};
    if (!surely_renews())
      return {Mechanism::work_outlasted_lease,
              {fault.evidence, inner_call().value_or(Evidence{.pattern = "{who} did not release in time", .who = who_}),
               expiry()}};
    Evidence effect{.pattern = ", so {who} could not renew", .who = who_};
    // The fault need not have prevented the renewal: a reply was late, or the other nodes would have sufficed.
    if (fault.request != nullptr &&
        (run_.is_answered(*fault.request) ? fault.request->life.end <= expired_
                                          : std::ssize(fault.evidence.group) == 1 && run_.nodes_asked(hold_) > 2))
      effect = {.pattern = std::binary_search(hold_.extended.begin(), hold_.extended.end(), fault.request->life.end) &&
                                   fault.request->life.end <= expired_
                               ? "{who} waited for {whom} from {at} to {until} and counted a renewal then"
                               : "{who} waited for {whom} from {at} to {until} and did not renew in time",
                .who = who_,
                .whom = fault.request->server,
                .at = fault.request->life.begin,
                .until = fault.request->life.end};
    else if (run_.nodes_asked(hold_) == 0 && has_majority_without(fault.evidence))
      effect.pattern = "{who} did not renew in time on the other nodes, which were a majority";
    else if (const Exchange* last = last_request_to_server();
             last != nullptr && !run_.is_answered(*last) && std::max(last->life.end, fault.fault->span.end) < expired_)
      effect = {.pattern = "{who}'s request at {at} got no result, and it did not try again in time",
                .who = who_,
                .at = last->life.begin};
    else if (const std::optional<TrueTime> renewed = renewal_despite(fault))
      effect = {.pattern = "{who} still had a successful renewal at {at}", .who = who_, .at = *renewed};
    else if (const auto next = std::upper_bound(hold_.extended.begin(), hold_.extended.end(), fault.fault->span.begin);
             next != hold_.extended.end() && *next < expired_)
      effect = {.pattern = ", so {who} could not renew after {at}", .who = who_, .at = *next};
    return {fault.evidence.who ? Mechanism::renewal_cut_off : Mechanism::renewal_unanswered,
            {fault.evidence, effect, expiry()}};
  }

  /// The last before the expiry. The first during the fault may have been in flight when that began.
  std::optional<TrueTime> renewal_despite(const Disturbance& fault) const {
    const auto first = std::upper_bound(hold_.extended.begin(), hold_.extended.end(), fault.fault->span.begin),
               end = std::lower_bound(first, hold_.extended.end(), expired_);
    return end - first > 1 ? std::optional(*std::prev(end)) : std::nullopt;
  }

  /// While it held the lock, before the expiry. A session's heartbeats may not be in the trace.
  const Exchange* last_request_to_server() const {
    const Exchange* last = nullptr;
    for (const Exchange* one : run_.requests(who_, {*hold_.granted, expired_}))
      if (run_.has_role(one->server, Role::node) && one->life.begin > *hold_.granted) last = one;
    return run_.has_session(hold_) ? nullptr : last;
  }

  /// The fault is one server's, and the holder had its key on a majority of independent nodes without that one.
  bool has_majority_without(const Evidence& fault) const {
    if (fault.who || fault.group.size() != 1 || run_.is_replicated()) return false;
    std::int64_t others = 0;
    for (const KeyLease* key : run_.keys_of(hold_, *hold_.granted)) others += key->node != fault.group.front() ? 1 : 0;
    return others * 2 > run_.node_count();
  }

  /// Whether the holder would have finished in time without this delay. Ordinary latency is not blamed.
  bool explains_delay(Duration delay) const {
    return delay * 100 > expired_ - taken_ && delay > 0s && hold_.believed_until - delay <= at_;
  }

  Evidence expiry() const {
    return {.pattern = "{who}'s {detail} at {at}, and it stayed in the critical section for another {length}",
            .who = who_,
            .at = expired_,
            .length = hold_.believed_until - expired_,
            .detail = ending()};
  }

  /// A lock's loss signal may come before or after the expiry.
  bool is_reported() const { return std::count(hold_.not_extended.begin(), hold_.not_extended.end(), expired_) > 0; }
  const char* end_verb() const { return is_reported() ? " was reported lost" : " expired"; }

  std::string ending() const {
    const bool outlasts_key =
        hold_.valid_until > at_ && hold_.valid_until != TrueTime::max() && lapse_before(hold_, at_) != expired_;
    for (const KeyLease* key : run_.keys_of(hold_, at_))
      if (key->end == KeyLease::End::overwritten && key->life.end == expired_) return "key was overwritten as expired";
    return std::string(run_.has_session(hold_) ? "session" : outlasts_key ? "key" : "lease") + end_verb();
  }

  Evidence late_return() const {
    return {
        .pattern = "{who}'s acquire returned {length} into its lease", .who = who_, .length = *hold_.granted - taken_};
  }

  Cause late_grant() const {
    Cause cause{
        Mechanism::expired_when_granted,
        {{.pattern = "{who}'s lease had already expired when its acquire returned", .who = who_, .at = expired_}}};
    Disturbances faults = run_.delays_of(who_, {hold_.asked, *hold_.granted});
    const Disturbance most = longest(faults);
    std::erase_if(faults, [&most](const Disturbance& one) { return one.overlap * 10 < most.overlap; });
    if (const Disturbance pause = run_.pause_of(who_, {taken_, *hold_.granted}); pause.overlap * 2 > most.overlap)
      add_fault(cause, pause.evidence);
    if (most) add_fault(cause, most.evidence);
    add_faults(cause, faults);
    return cause;
  }

  std::optional<Cause> store_wait() const {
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
                       .length = write->at - wait.begin},
                      {.pattern = "{who}'s {detail} at {at}", .who = who_, .at = expired_, .detail = ending()}}};
    return Cause{Mechanism::slow_store,
                 {{.pattern = "{who} waited for {whom} from {at} to {until}",
                   .who = who_,
                   .whom = slowest->server,
                   .at = wait.begin,
                   .until = wait.end},
                  expiry()}};
  }

  const CauseIndex& run_;
  const Hold& hold_;
  ProcessId who_;
  TrueTime expired_, at_, taken_;
  TrueTime since_;  // when it sent the request that began or last renewed the lease
};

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

/// A holder whose lease had expired replaced the key of its successor.
void add_overwrite(const CauseIndex& run, const Hold& late, const Hold& next, Cause& cause) {
  for (const KeyLease* key : run.keys(late.resource, {*next.granted, late.believed_until}))
    if (key->end == KeyLease::End::overwritten && key->ended_by == late.client && run.owner_of(*key) == next.client &&
        key->life.end >= *late.granted && key->life.end < std::min(late.believed_until, next.believed_until))
      return cause.evidence.push_back({.pattern = "{who} overwrote {whom}'s key on {group} at {at}",
                                       .who = late.client,
                                       .whom = next.client,
                                       .group = {key->node},
                                       .at = key->life.end});
}

/// A server has lost each of its keys, whose TTL would have kept a rival out at `at`.
bool has_lost_live_keys(const CauseIndex& run, const Hold& hold, TrueTime at) {
  const std::vector<const KeyLease*> keys = run.keys_of(hold, at);
  return !keys.empty() && std::all_of(keys.begin(), keys.end(), [&](const KeyLease* key) {
    const std::int64_t deadline = run.trace.facts()[key->fact].value;
    return key->end == KeyLease::End::lost && key->life.end <= at && deadline != no_deadline &&
           Duration(deadline) > run.story.clocks.read(key->node, ClockKind::wall, at);
  });
}

/// The holder's own clock, or its library, says that the lease is over.
Cause lapsed_lease(const CauseIndex& run, const Hold& first, const Hold& second, TrueTime expired, TrueTime at) {
  const LateHolder holder(run, first, expired, at);
  if (has_lost_live_keys(run, first, at))
    if (std::optional<Cause> loss = cause_of_key_loss(run, first, second, at)) return *loss;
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
  if (holder.renews() || *first.granted >= expired)
    if (std::optional<Cause> clock = holder.fast_clock()) return *clock;
  Cause cause = holder.cause();
  if (const std::optional<Cause> renewal = mistaken_renewal(run, first, second, first.believed_until))
    cause.evidence.push_back(renewal->evidence.front());
  add_overwrite(run, first, second, cause);
  return cause;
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

/// The last renewal that the lock reported by `at`; `count` of its keys were written since the report before it.
std::optional<Evidence> reported_renewal(const CauseIndex& run, const Hold& hold, TrueTime at) {
  const auto next = std::upper_bound(hold.extended.begin(), hold.extended.end(), at);
  if (next == hold.extended.begin()) return std::nullopt;
  const auto report = std::prev(next);
  const TrueTime before = report == hold.extended.begin() ? *hold.granted : *std::prev(report);
  const std::vector<const KeyLease*> keys = run.keys_of(hold, at);
  return Evidence{.pattern = "yet {who}'s lock reported a successful renewal at {at}",
                  .who = hold.client,
                  .at = *report,
                  .count = std::count_if(keys.begin(), keys.end(),
                                         [before](const KeyLease* key) {
                                           return (key->retimed.empty() ? key->life.begin : key->retimed.back()) >
                                                  before;
                                         }),
                  .total = run.nodes_asked(hold)};
}

/// A holder of a shared lock may have no key of its own in the trace. Its lease is measured on the other clocks
/// instead.
std::optional<Cause> expired_by_other_clock(const CauseIndex& run, const Hold& hold, const Hold& rival, TrueTime at) {
  const Fact* claim =
      run.last(FactKind::extended, at, [&hold](const Fact& one) { return one.acquisition == hold.acquisition; });
  if (claim == nullptr) claim = &run.trace.facts()[hold.grant_fact];
  if (hold.others_max == 0 || claim->value == never_ends || claim->at > at ||
      std::max(*hold.granted, *rival.granted) != at)
    return std::nullopt;
  TimeSpan since{claim->at, at};
  for (const Exchange* request : run.requests(hold.client, {hold.asked, claim->at}))  // the last reply may be read late
    if (request->executed && *request->executed <= claim->at && run.has_role(request->server, Role::node))
      since.begin = *request->executed;
  const Duration left =
      Duration(claim->value) - run.story.clocks.read(hold.client, claim->clock, since.begin) - since.length();
  Evidence end{
      .pattern = "{who}'s lease had expired, though not on its own clock, when {whom} acquired the lock at {at}",
      .who = hold.client,
      .whom = rival.client,
      .at = at};
  if (left <= 0s) {
    if (run.clock_gain(hold.client, claim->clock, since) >= left) return std::nullopt;
    const Disturbance pause = run.pause_of(hold.client, since);
    Cause cause{Mechanism::client_clock, run.clock_faults(hold.client, claim->clock, since, -1, -left)};
    if (cause.evidence.empty() && pause) cause = {Mechanism::paused_past_expiry, {pause.evidence}};
    if (cause.evidence.empty()) return std::nullopt;
    if (*rival.granted != at) {
      if (cause.mechanism == Mechanism::paused_past_expiry) cause.mechanism = Mechanism::expired_when_granted;
      end.pattern = "{who}'s lease had already expired when its acquire returned";
    }
    cause.evidence.push_back(end);
    return cause;
  }
  if (*rival.granted != at) return std::nullopt;
  if (run.has_session(hold)) return std::nullopt;  // which no wall clock ends
  end.pattern = ", so by that clock {who}'s lease had expired when {whom} acquired the lock at {at}";
  for (const Exchange* request : run.requests(rival.client, {at, at}))
    for (const ProcessId process : {request->server, rival.client}) {
      if (run.has_role(process, Role::store) || run.clock_gain(process, ClockKind::wall, since) < left) continue;
      Cause cause{process == rival.client ? Mechanism::client_clock : Mechanism::server_clock,
                  run.clock_faults(process, ClockKind::wall, since, 1, left)};
      if (cause.evidence.empty()) continue;
      cause.evidence.push_back(end);
      return cause;
    }
  return std::nullopt;
}

/// The holder considers its lease valid, but the service does not. Nothing: its keys are all there.
std::optional<Cause> unnoticed_loss(const CauseIndex& run, const Hold& first, const Hold& second, TrueTime at) {
  if (std::optional<Cause> loss = cause_of_key_loss(run, first, second, at)) {
    if (loss->mechanism == Mechanism::foreign_delete)  // a semaphore's acquire removes expired permits
      return expired_by_other_clock(run, first, second, at).value_or(*loss);
    if (loss->mechanism != Mechanism::foreign_overwrite || !can_expire(run, first)) return loss;
    // Some locks expire by being overwritten. Then the cause is whatever made the lease look expired.
    const Evidence& act = *std::find_if(loss->evidence.begin(), loss->evidence.end(),
                                        [&](const Evidence& evidence) { return evidence.whom == first.client; });
    const LateHolder holder(run, first, act.at, at);
    if (std::optional<Cause> clock = holder.slow_clock(10ms)) return clock;
    if (const Duration ahead = run.clock_offset(act.group.front(), act.at);
        ahead >= first.valid_until - at && run.clock_offset(act.who, act.at) < first.valid_until - at)
      return Cause{Mechanism::server_clock,
                   {run.offset_as(act.group.front(), act.at, "{who}'s clock was {length} {detail}"),
                    {.pattern = ", so {who}", .who = act.who},
                    act}};
    if (!may_look_expired(run, first, act.at)) return loss;
    const bool is_unexplained = loss->evidence.size() == 2 && (holder.renews() || *first.granted >= act.at);
    return is_unexplained ? holder.any_fault().value_or(*loss) : *loss;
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
  const Duration delayed = longest(run.delays_of(first.client, {first.asked, end.at})).overlap;
  if (std::optional<Cause> cause = holder.slow_clock(std::max<Duration>(is_session ? 100ms : 10us, delayed / 20)))
    return cause;
  const Duration early = std::max<Duration>(first.valid_until - at, 1ms);
  if (const TrueTime taken = run.taken_at(first); - run.clock_offset(first.client, taken) >= early)
    return Cause{Mechanism::client_clock,
                 {run.offset_as(first.client, taken, "{who}'s clock was {length} {detail}"), end}};
  if (run.clock_offset(second.client, at) >= early)
    return Cause{Mechanism::client_clock,
                 {run.offset_as(second.client, at, "{who}'s clock was {length} {detail}"),
                  {.pattern = ", so it considered {who}'s lease expired at {at}", .who = first.client, .at = end.at}}};
  std::optional<Evidence> renewal = is_session ? std::nullopt : reported_renewal(run, first, at);
  if (renewal && renewal->count > 0 && renewal->count * 2 <= renewal->total) {
    renewal->pattern =
        "{who}'s lock reported a successful renewal at {at} with {count} of {total} nodes, which is no majority";
    return Cause{Mechanism::lease_overestimated, {*renewal, end}};
  }
  if (std::optional<Cause> cause = holder.any_fault()) {
    if (renewal && renewal->at > end.at) cause->evidence.push_back(*renewal);
    return cause;
  }
  if (is_session && run.events(FactKind::key_deleted, {first.asked, at}).empty() &&
      run.events(FactKind::key_expired, {first.asked, at}).empty())
    return std::nullopt;  // a semaphore's counter was set anew
  if (is_session) end.pattern = "{group} revoked {who}'s lock at {at}, and {who} did not notice";
  if (run.idled_out(first.client, end.at)) end.pattern = "{group} ended {who}'s idle session at {at}, unnoticed";
  return Cause{is_session ? Mechanism::session_ended : Mechanism::lease_overestimated, {end}};
}

/// A real library that has only begun to connect has nothing on the server.
bool may_have_locked(const CauseIndex& run, const Hold& hold, TrueTime at) {
  const auto requests = run.sent_by(hold.client, {hold.asked, at});
  return std::any_of(requests.begin(), requests.end(),
                     [](const Fact* request) { return words_of(request->operation).use == Use::locking; }) ||
         !is_real_library(run, hold);
}

/// The acquire returned the lock although its last requests had failed and it had no key, so no lease began.
std::optional<Cause> failed_open(const CauseIndex& run, const Hold& hold) {
  if (!run.keys_of(hold, *hold.granted).empty()) return std::nullopt;
  std::vector<const Exchange*> requests = run.requests(hold.client, {hold.asked, *hold.granted});
  std::erase_if(requests, [&](const Exchange* one) {
    return !run.has_role(one->server, Role::node) || one->life.begin < hold.asked || one->life.begin >= *hold.granted;
  });
  // A client that could not connect has sent none that names a lock.
  const auto names_none = [&run](const Exchange* one) { return !run.trip_of(*one).resource; };
  if (!std::all_of(requests.begin(), requests.end(), names_none)) std::erase_if(requests, names_none);
  const auto is_last_and_answered = [&](const Exchange* one) {
    return one->life.begin == requests.back()->life.begin && run.is_answered(*one) && one->life.end <= *hold.granted;
  };
  if (requests.empty() || std::any_of(requests.begin(), requests.end(), is_last_and_answered)) return std::nullopt;
  Cause cause{Mechanism::granted_while_held,
              {{.pattern = "{who} acquired the lock at {at}, although its last request had got no result and no server "
                           "had a key of {who}",
                .who = hold.client,
                .at = *hold.granted}}};
  add_faults(cause, run.delays_of(hold.client, {hold.asked, *hold.granted}));
  return cause;
}

/// A nested acquire that has not renewed the lease has that of its outer one.
const Hold* owner_of_lease(const CauseIndex& run, const Hold& hold) {
  for (const Hold* outer : run.holders(hold.resource, {hold.asked, hold.asked}))
    if (outer->client == hold.client && outer->grant_fact < hold.asked_fact &&
        outer->believed_until >= hold.believed_until && outer->valid_until >= hold.valid_until &&
        outer->others_max == hold.others_max)
      return outer;
  return &hold;
}

/// No key was lost. Servers record none for some holders, such as all readers but the first.
Cause granted_anyway(const CauseIndex& run, const Hold& first, const Hold& second, TrueTime at) {
  const std::vector<const KeyLease*> keys = run.keys_of(first, at), others = run.keys_of(second, at);
  // The key of a semaphore may have outlived its first holder's permit.
  if (keys.empty() || (first.others_max > 0 && second.others_max > 0)) {
    for (const Condition* crash : run.conditions({first.asked, at}))
      if (keys.empty() && crash->lost_memory && crash->span.begin >= first.asked && crash->span.end <= at &&
          run.node_count() == 1 && run.has_role(crash->process, Role::node) &&
          may_have_locked(run, first, crash->span.begin))
        return {Mechanism::lost_in_restart,
                {run.crash_as(*crash, "{who} {detail} at {at} and lost its data while {whom} held the lock",
                              first.client)}};
    const bool is_in_order = first.grant_fact < second.grant_fact;
    const Hold &earlier = is_in_order ? first : second, &later = is_in_order ? second : first;
    Evidence grants{
        .pattern = "{who} acquired the lock at {at}, and {whom} at {until}, before the former had released {resource}",
        .who = earlier.client,
        .whom = later.client,
        .at = *earlier.granted,
        .until = *later.granted,
        .resource = first.resource};
    Evidence full{.pattern = "{who} acquired the lock at {at}, although {group} held all its permits",
                  .who = later.client,
                  .at = *later.granted};
    for (const Hold* holder : run.holders(first.resource, {full.at, full.at}))
      if (holder != &later) full.group.push_back(holder->client);
    return {Mechanism::granted_while_held,
            {later.others_max > 0 && std::ssize(full.group) > later.others_max ? full : grants}};
  }
  Evidence held{.pattern = "{who} held the lock on {group}", .who = first.client};
  Evidence taken{.pattern = ", and {who} acquired it on {group} only", .who = second.client, .at = *second.granted};
  for (const KeyLease* key : keys) held.group.push_back(key->node);
  for (const KeyLease* key : others) taken.group.push_back(key->node);
  const bool are_independent = !run.is_replicated() || run.nodes_asked(first) > 1;
  if (are_independent && !others.empty() &&
      std::find_first_of(held.group.begin(), held.group.end(), taken.group.begin(), taken.group.end()) ==
          held.group.end()) {
    Cause cause{Mechanism::disjoint_quorums, {held, taken}};
    if (const std::int64_t least = std::ssize(keys.size() < others.size() ? keys : others);
        least * 2 <= run.nodes_asked(second))
      cause.evidence.push_back({.pattern = "an acquire succeeded with {count} of {total} nodes, which is no majority",
                                .count = least,
                                .total = run.nodes_asked(second)});
    return cause;
  }
  taken.pattern = ", but {who}'s acquire succeeded anyway at {at}";
  for (const Exchange* wait : run.requests(second.client, {taken.at, taken.at}))
    if (wait->life.end == taken.at && wait->life.length() > 100ms && wait->life.begin > second.asked &&
        run.is_answered(*wait) && run.trip_of(*wait).resource == second.resource &&
        words_of(run.trip_of(*wait).operation).use != Use::locking && run.delays_of(*wait).empty()) {
      taken.pattern =
          ", but {who}'s acquire succeeded anyway at {at}, on a notification for which it had waited "
          "since {until}, without checking the lock again";
      taken.until = wait->life.begin;
    }
  return {Mechanism::granted_while_held, {held, taken}};
}

}  // namespace

Cause cause_of_overlap(const CauseIndex& run, const Hold& one_call, const Hold& other_call, TrueTime at) {
  const Hold &one = *owner_of_lease(run, one_call), &other = *owner_of_lease(run, other_call);
  const bool in_order = std::pair(run.taken_at(one), one.grant_fact) < std::pair(run.taken_at(other), other.grant_fact);
  const Hold& first = in_order ? one : other;
  const Hold& second = in_order ? other : one;
  for (const Hold* holder : {&first, &second})
    if (std::optional<Cause> cause = failed_open(run, *holder)) return *cause;
  std::vector<const Hold*> suspects{&first, &second};
  if (first.others_max > 0 && second.others_max > 0)  // a semaphore: any holder may have lost its permit
    for (const Hold* holder : run.holders(first.resource, {at, at})) suspects.push_back(holder);
  const auto rival_of = [&](const Hold* suspect) -> const Hold& { return suspect == &second ? first : second; };
  const auto completed = [&](Cause cause, const Hold* suspect) {
    add_faults_of_holder(run, *suspect, at, cause);
    add_faults_of_rival(run, first, second, cause);
    add_unfenced_read(run, first, second, cause);
    return cause;
  };
  for (const Hold* suspect : suspects)
    // A later holder whose clock jumped ahead only takes its own lease for expired.
    if (const std::optional<TrueTime> expired = lapse_before(*suspect, at);
        expired && !renews_silently(run, *suspect, at) &&
        (*expired != *suspect->granted || !suspect->not_extended.empty() || is_granted_expired(run, *suspect)) &&
        (suspect == &first ||
         run.clock_gain(suspect->client, run.trace.facts()[suspect->grant_fact].clock, {suspect->asked, at}) < 1s))
      return completed(lapsed_lease(run, *suspect, rival_of(suspect), *expired, at), suspect);
  for (const Hold* suspect : suspects)
    if (std::optional<Cause> cause = unnoticed_loss(run, *suspect, rival_of(suspect), at))
      return completed(*cause, suspect);
  for (const Hold* suspect : suspects)
    if (std::optional<Cause> cause = expired_by_other_clock(run, *suspect, rival_of(suspect), at))
      return completed(*cause, suspect);
  return completed(granted_anyway(run, first, second, at), &first);
}

}  // namespace lockstep::exports
