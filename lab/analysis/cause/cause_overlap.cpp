// Why two clients had one lock: which of them had lost it, and how.
#include <utility>

#include "lab/analysis/cause/events.hpp"
#include "lab/analysis/cause/late_holder.hpp"
#include "sim/services/list/words.hpp"

namespace lockstep::exports {
namespace {

/// Whether the clocks show that the lease was over at its grant.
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

/// The holder renewed keys that were no longer its own, and took that for success.
std::optional<Cause> mistaken_renewal(const CauseIndex& run, const Hold& one, const Hold& other, TrueTime at) {
  if (one.token == other.token) return std::nullopt;
  for (const Fact* renewal : run.events(FactKind::key_retimed, {other.asked, at}))
    if (renewal->peer == one.client && renewal->resource == one.resource && renewal->token == other.token &&
        renewal->at >= run.taken_at(one))
      return Cause{Mechanism::foreign_renewal,
                   {{.pattern = "{who} renewed {whom}'s keys at {at}",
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
                  .total = run.nodes_asked(hold),
                  .event = FactKind::extended};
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
  Evidence end{.pattern = "{who}'s lease had expired, though not on its own clock",
               .who = hold.client,
               .at = at,
               .kind = Evidence::Kind::expiry};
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
  end.pattern = "by {whom}'s clock, {who}'s lease had expired";
  for (const Exchange* request : run.requests(rival.client, {at, at}))
    for (const ProcessId process : {request->server, rival.client}) {
      if (run.has_role(process, Role::store) || run.clock_gain(process, ClockKind::wall, since) < left) continue;
      Cause cause{process == rival.client ? Mechanism::client_clock : Mechanism::server_clock,
                  run.clock_faults(process, ClockKind::wall, since, 1, left)};
      if (cause.evidence.empty()) continue;
      end.whom = process;
      cause.evidence.push_back(end);
      return cause;
    }
  const Duration ahead = run.clock_offset(rival.client, at), behind = -run.clock_offset(hold.client, since.begin);
  if (ahead + behind < left) return std::nullopt;
  end.whom = rival.client;
  return Cause{Mechanism::client_clock,
               {run.offset_as(ahead >= behind ? rival.client : hold.client, ahead >= behind ? at : since.begin,
                              "{who}'s clock was {length} {detail}"),
                end}};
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
                    {.pattern = "{who}", .who = act.who},
                    act}};
    if (!may_look_expired(run, first, act.at)) return loss;
    const bool is_unexplained = loss->evidence.size() == 2 && (holder.renews() || *first.granted >= act.at);
    return is_unexplained ? holder.any_fault().value_or(*loss) : *loss;
  }
  Evidence end{.pattern = "{who}'s key expired on {group} at {at}, while {who} still considered its lease valid",
               .who = first.client,
               .kind = Evidence::Kind::expiry};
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
                  {.pattern = "{whom} considered {who}'s lease expired at {at}",
                   .who = first.client,
                   .whom = second.client,
                   .at = end.at,
                   .kind = Evidence::Kind::expiry}}};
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
    return {Mechanism::granted_while_held, {}};
  }
  Evidence held{.pattern = "{who} held the lock on {group}", .who = first.client};
  Evidence taken{
      .pattern = ", but {who}'s acquire succeeded anyway at {at}", .who = second.client, .at = *second.granted};
  for (const KeyLease* key : keys) held.group.push_back(key->node);
  for (const KeyLease* key : others) taken.group.push_back(key->node);
  const bool are_independent = !run.is_replicated() || run.nodes_asked(first) > 1;
  if (are_independent && !others.empty() &&
      std::find_first_of(held.group.begin(), held.group.end(), taken.group.begin(), taken.group.end()) ==
          held.group.end()) {
    Cause cause{Mechanism::disjoint_quorums, {}};
    if (const std::int64_t least = std::ssize(keys.size() < others.size() ? keys : others);
        least * 2 <= run.nodes_asked(second))
      cause.evidence.push_back({.pattern = "an acquire succeeded with {count} of {total} nodes, which is no majority",
                                .until = at + 1ns,
                                .count = least,
                                .total = run.nodes_asked(second)});
    return cause;
  }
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
    if (std::optional<Cause> cause = failed_open(run, *holder)) {
      add_events_of_holders(run, first, second, *cause);
      return *cause;
    }
  std::vector<const Hold*> suspects{&first, &second};
  if (first.others_max > 0 && second.others_max > 0)  // a semaphore: any holder may have lost its permit
    for (const Hold* holder : run.holders(first.resource, {at, at})) suspects.push_back(holder);
  const auto rival_of = [&](const Hold* suspect) -> const Hold& { return suspect == &second ? first : second; };
  const auto completed = [&](Cause cause, const Hold* suspect) {
    add_faults_of_holder(run, *suspect, at, cause);
    add_faults_of_rival(run, first, second, cause);
    add_events_of_holders(run, *suspect, rival_of(suspect), cause);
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
  // A semaphore's key does not say whose permit has expired.
  if (first.others_max > 0 && second.others_max > 0)
    for (const Hold* suspect : suspects)
      if (std::optional<Cause> cause = expired_by_other_clock(run, *suspect, rival_of(suspect), at))
        return completed(*cause, suspect);
  for (const Hold* suspect : suspects)
    if (std::optional<Cause> cause = unnoticed_loss(run, *suspect, rival_of(suspect), at))
      return completed(*cause, suspect);
  for (const Hold* suspect : suspects)
    if (std::optional<Cause> cause = expired_by_other_clock(run, *suspect, rival_of(suspect), at))
      return completed(*cause, suspect);
  return completed(granted_anyway(run, first, second, at), &first);
}

}  // namespace lockstep::exports
