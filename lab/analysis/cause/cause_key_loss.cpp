// What took a holder's keys away before their time: a restart, an eviction, a clock, a failover or another client.
#include <utility>

#include "lab/analysis/cause/cause_index.hpp"
#include "sim/services/list/words.hpp"

namespace lockstep::exports {
namespace {

class KeyLoss {
 public:
  KeyLoss(const CauseIndex& run, const Hold& first, const Hold& second, TrueTime at)
      : run_(run),
        first_(first),
        second_(second),
        at_(at),
        keys_(run.keys_of(first, at)),
        successors_(run.keys_of(second, at)) {
    // An attempt on an old master that was undone before the client turned to the new one is no part of its lock.
    if (keys_.empty() || promotion_of(keys_.back()->node, at) == nullptr) return;
    std::erase_if(keys_, [&first, last = keys_.back()](const KeyLease* key) {
      return key->ended_by == first.client && key->life.end < last->life.begin;
    });
  }

  std::optional<Cause> find() const {
    std::vector<Cause> losses;
    bool has_expired = false, is_served = false;
    for (const KeyLease* key : keys_) {
      if (key->life.end > at_) {
        is_served = is_served || !run_.is_down(key->node, at_);
      } else if (std::optional<Cause> loss = loss_of(*key)) {
        // A loss on a node that then granted the lock again is the one that mattered.
        const bool comes_first =
            key_on(successors_, key->node) != nullptr && !losses.empty() && losses.front().mechanism != loss->mechanism;
        losses.insert(comes_first ? losses.begin() : losses.end(), std::move(*loss));
      } else if (key->end == KeyLease::End::expired && key_on(successors_, key->node) != nullptr) {
        has_expired = true;
      }
    }
    // Followers expire a key because their leader's clock says so. Any other loss is moot once the key has expired.
    const auto is_clock = [](const Cause& loss) { return loss.mechanism == Mechanism::server_clock; };
    if (has_expired) std::erase_if(losses, [&](const Cause& loss) { return !is_clock(loss); });
    if (!has_expired && std::none_of(losses.begin(), losses.end(), is_clock) &&
        (is_served || losses.empty() || !was_replaced_in_place()))
      if (std::optional<Cause> cause = failover()) return cause;
    if (losses.empty()) return has_expired ? lost_renewal() : disjoint_quorums();

    Cause cause = losses.front();
    for (const Cause& loss : std::span(losses).subspan(1))
      for (const Evidence& one : loss.evidence)
        if (!continues_clause(one)) add_fault(cause, one);
    return cause;
  }

 private:
  static const KeyLease* key_on(const std::vector<const KeyLease*>& keys, ProcessId node) {
    const auto found = std::find_if(keys.begin(), keys.end(), [&](const KeyLease* each) { return each->node == node; });
    return found == keys.end() ? nullptr : *found;
  }

  /// Whether the node that granted the lock again once had the first key.
  bool was_replaced_in_place() const {
    return !successors_.empty() && key_on(keys_, successors_.front()->node) != nullptr;
  }

  std::optional<Cause> disjoint_quorums() const {
    const std::int64_t one = run_.nodes_asked(first_), other = run_.nodes_asked(second_);
    if (one == other || one < 2 || other < 2) return std::nullopt;
    return Cause{
        Mechanism::disjoint_quorums,
        {{.pattern = "{who} used {count} nodes and {whom} used {total}, so their majorities need not intersect",
          .who = first_.client,
          .whom = second_.client,
          .count = one,
          .total = other}}};
  }

  Evidence end_of(const KeyLease& key, std::string_view pattern) const {
    return {.pattern = pattern,
            .who = key.ended_by,
            .whom = first_.client,
            .group = {key.node},
            .at = key.life.end,
            .resource = key.resource};
  }

  std::optional<Cause> loss_of(const KeyLease& key) const {
    const bool by_client = run_.has_role(key.ended_by, Role::client);
    switch (key.end) {
      case KeyLease::End::deleted:
        for (const Fact* deletion : run_.events(FactKind::key_deleted, {key.life.end, key.life.end}))
          if (is_by_operator(*deletion) && deletion->process == key.node && deletion->resource == key.resource)
            return Cause{Mechanism::deleted_by_operator,
                         {end_of(key, "an operator deleted {whom}'s key on {group} at {at}")}};
        if (!key.ended_by) return restart(key);
        if (!by_client) return std::nullopt;
        if (key.ended_by == first_.client) return own_delete(key);
        // The key of all who share the lock goes with its last entry, which may have expired.
        if (first_.others_max > 0 && first_.valid_until <= key.life.end) return std::nullopt;
        return cause_of_foreign_act(run_, Mechanism::foreign_delete,
                                    end_of(key, " deleted {whom}'s key on {group} at {at}"));
      case KeyLease::End::overwritten:  // as a semaphore's counter is by each acquire
        if (!by_client || (first_.others_max > 0 && second_.others_max > 0)) return std::nullopt;
        return cause_of_foreign_act(run_, Mechanism::foreign_overwrite,
                                    end_of(key, " overwrote {whom}'s key on {group} at {at}"));
      case KeyLease::End::expired:
        return fast_clock(key);
      case KeyLease::End::lost:
        for (const Fact* eviction : run_.events(FactKind::key_evicted, {key.life.end, key.life.end}))
          if (eviction->process == key.node && eviction->resource == key.resource)
            return Cause{Mechanism::evicted,
                         {end_of(key, "{group} reached its memory limit and evicted {whom}'s key at {at}")}};
        return restart(key);
      default:
        return std::nullopt;
    }
  }

  std::optional<Cause> restart(const KeyLease& key) const {
    const Condition* crash = run_.condition(key.node, Condition::Trouble::crashed, {key.life.end, key.life.end});
    if (crash == nullptr) return std::nullopt;
    return Cause{Mechanism::lost_in_restart,
                 {run_.crash_as(*crash,
                                crash->span.end <= at_ ? "{who} {detail} at {at} and restarted without {whom}'s key"
                                                       : "{who} {detail} at {at} and lost {whom}'s key",
                                first_.client)}};
  }

  Cause own_delete(const KeyLease& key) const {
    const Hold* served = run_.served_by(first_.client, key.node, key.resource, key.life.end);
    const Fact* release = run_.last(FactKind::release_started, key.life.end, [&](const Fact& fact) {
      return fact.process == first_.client && fact.resource == key.resource &&
             (served == nullptr || served->acquisition == fact.acquisition);
    });
    Cause cause{
        Mechanism::late_release,
        {end_of(key, "{who}'s own request deleted its key on {group} at {at}, although it had not released the lock")}};
    if (release != nullptr)
      cause.evidence = {
          {.pattern = release->at <= *first_.granted
                          ? "{who} sent a release at {at}, but {whom} did not delete its key until {until}"
                          : "{who} still held the lock after its release at {at}, which deleted its key "
                            "on {whom} at {until}",
           .who = first_.client,
           .whom = key.node,
           .at = release->at,
           .until = key.life.end,
           .event = FactKind::release_started}};
    for (const Fact* done : run_.events(FactKind::command_executed, {key.life.begin, key.life.end})) {
      if (done->peer != first_.client || !run_.has_role(done->process, Role::node)) continue;
      const auto& all = run_.story.exchanges;  // in order of their messages
      const auto request = std::partition_point(all.begin(), all.end(),
                                                [done](const Exchange& one) { return one.message < done->message; });
      if (request == all.end() || request->message != done->message) continue;
      if (release == nullptr && done->at == key.life.end && done->process == key.node &&
          request->life.begin < key.life.begin)
        cause.evidence.push_back({.pattern = "it was {who}'s request at {at}, from before that key was written",
                                  .who = first_.client,
                                  .at = request->life.begin,
                                  .event = FactKind::message_sent});
      add_faults(cause, run_.delays_of(*request));
    }
    if (!names_fault(cause) && release != nullptr)
      add_faults(cause, run_.delays_of(first_.client, {release->at, key.life.end}));
    return cause;
  }

  std::optional<Cause> fast_clock(const KeyLease& key) const {
    if (run_.trace.expires_by_clients(key.resource)) return std::nullopt;
    // A renewal sets the deadline anew, so what the clock gained before it does not count.
    const TimeSpan unrenewed{key.retimed.empty() ? key.life.begin : key.retimed.back(), key.life.end};
    const Duration gain = std::max(run_.clock_gain(key.node, ClockKind::wall, unrenewed),
                                   run_.clock_gain(key.node, ClockKind::monotonic, unrenewed));
    // A constant offset matters only for a deadline that another clock has set: the first node's, or the client's.
    const ProcessId origin = keys_.front()->node == key.node ? first_.client : keys_.front()->node;
    const TrueTime set = origin == first_.client ? key.life.begin : unrenewed.begin;
    const Duration ahead = run_.clock_offset(key.node, set) - run_.clock_offset(origin, set);
    const Duration paused = run_.pause_of(first_.client, key.life).overlap;
    const Duration holder_lost = -run_.clock_gain(first_.client, ClockKind::monotonic, unrenewed);
    if (std::max(gain, ahead) <= std::max<Duration>({paused, holder_lost, 10us})) return std::nullopt;
    if (ahead > gain && origin == first_.client && run_.clock_offset(key.node, key.life.begin) < 1ms)
      return std::nullopt;

    // The error must account for most of what the lease has lost.
    if (first_.valid_until != TrueTime::max() && std::max(gain, ahead) * 2 < first_.valid_until - key.life.end &&
        first_.valid_until > at_)
      return std::nullopt;
    // Some locks compare deadlines with the clients' clocks.
    if (const Duration early = first_.valid_until - key.life.end;
        std::max(gain, ahead) < early && run_.clock_offset(second_.client, key.life.end) >= early)
      return std::nullopt;

    Cause cause{Mechanism::server_clock, run_.clock_faults(key.node, ClockKind::wall, unrenewed, 1, gain / 10)};
    if (gain >= ahead && cause.evidence.empty())
      cause.evidence = run_.clock_faults(key.node, ClockKind::monotonic, unrenewed, 1, gain / 10);
    if (gain < ahead || cause.evidence.empty()) {
      const bool is_origin_wrong = -run_.clock_offset(origin, set) > run_.clock_offset(key.node, set);
      cause.evidence = {
          run_.offset_as(is_origin_wrong ? origin : key.node, set, "{who}'s clock was {length} {detail}")};
    }
    return cause;
  }

  const Fact* promotion_of(ProcessId node, TrueTime at) const {
    return run_.last(FactKind::role_changed, at,
                     [node](const Fact& fact) { return fact.process == node && fact.value == 1; });
  }

  /// The second grant came from a new master that lacked the key, or from an old one that had been replaced.
  std::optional<Cause> failover() const {
    if (keys_.empty()) return std::nullopt;
    for (const KeyLease* successor : successors_) {
      const Fact* promotion = promotion_of(successor->node, successor->life.begin);
      const Fact* rival = promotion_of(keys_.front()->node, at_);
      const KeyLease* copy = key_on(keys_, successor->node);
      if (rival != nullptr && copy == nullptr && (promotion == nullptr || promotion->at < rival->at))
        return Cause{
            Mechanism::failover,
            {{.pattern =
                  "split brain: {who} granted the lock to {whom}, unaware that {group} had become master at {at}",
              .who = successor->node,
              .whom = second_.client,
              .group = {rival->process},
              .at = rival->at,
              .event = FactKind::role_changed,
              .label = "becomes master, unknown to {who}"}}};
      if (promotion != nullptr && (copy == nullptr || copy->life.end <= promotion->at))
        return promoted_without_key(*promotion);
    }
    return std::nullopt;
  }

  /// The key expired on a new master, which had not received a renewal that the old one had confirmed.
  std::optional<Cause> lost_renewal() const {
    const KeyLease& original = *keys_.front();
    const bool has_expired = original.end == KeyLease::End::expired && original.life.end <= at_;
    if (original.retimed.empty() || has_expired || first_.valid_until <= at_) return std::nullopt;
    for (const KeyLease* copy : keys_) {
      const Fact* promotion = promotion_of(copy->node, at_);
      if (promotion == nullptr || copy->life.end > at_ || copy->retimed.size() >= original.retimed.size()) continue;
      Evidence expiry = end_of(*copy, "{whom}'s key expired on {group} at {at}");
      expiry.event = FactKind::key_expired;
      return Cause{Mechanism::failover,
                   {{.pattern = "{who} became master at {at} and missed {whom}'s renewals on {group}",
                     .who = copy->node,
                     .whom = first_.client,
                     .group = {original.node},
                     .at = promotion->at,
                     .event = FactKind::role_changed,
                     .label = "becomes master without {whom}'s renewals"},
                    expiry}};
    }
    return std::nullopt;
  }

  bool refuses_requests(ProcessId node) const {
    for (int number = 0; number <= UINT8_MAX; ++number)
      if (const auto kind = static_cast<FactKind>(number); !words_of(kind).not_serving.empty())
        if (const Fact* state = run_.last(kind, at_, [node](const Fact& fact) { return fact.process == node; }))
          return state->outcome == Outcome::no;
    return false;
  }

  Cause promoted_without_key(const Fact& promotion) const {
    for (const KeyLease* key : keys_)
      if (key->end == KeyLease::End::moved)
        return {Mechanism::failover,
                {end_of(*key, "{whom}'s key had migrated to {who} at {at}"),
                 {.pattern = "{who}, master since {at}, missed the migration",
                  .who = promotion.process,
                  .at = promotion.at}}};
    const bool is_key_older = keys_.front()->life.begin <= promotion.at;
    Cause cause{
        Mechanism::failover,
        {{.pattern = is_key_older ? "{who} became master at {at} without {whom}'s key" : "{who} became master at {at}",
          .who = promotion.process,
          .whom = first_.client,
          .at = promotion.at,
          .event = FactKind::role_changed,
          .label = is_key_older ? "becomes master without {whom}'s key" : "becomes master too"}}};
    if (const KeyLease& old = *keys_.front(); old.node != promotion.process) {
      const bool is_serving =
          !run_.is_down(old.node, at_) && !run_.pause_of(old.node, {at_ - 1ns, at_}) && !refuses_requests(old.node);
      const Fact* demotion =
          run_.last(FactKind::role_changed, at_, [&](const Fact& fact) { return fact.process == old.node; });
      cause.evidence.push_back(
          end_of(old, is_serving && old.life.end > at_ && (demotion == nullptr || demotion->value == 1)
                          ? "{whom}'s lock was on {group}, which still acted as master (split brain)"
                          : "{whom}'s lock was on {group}"));
      cause.evidence.back().at = promotion.at;
    }
    return cause;
  }

  const CauseIndex& run_;
  const Hold& first_;
  const Hold& second_;
  TrueTime at_;
  std::vector<const KeyLease*> keys_, successors_;
};

/// Says so if the client's previous request for the key changed nothing, and ran before the victim's key was written.
void add_stale_check(const CauseIndex& run, const Evidence& act, TrueTime since, Cause& cause) {
  const Exchange *check = nullptr, *last = nullptr;
  for (const Exchange* one : run.requests(act.who, {since, act.at}))
    if (one->server == act.group.front() && run.trip_of(*one).resource == act.resource && one->life.begin >= since)
      check = std::exchange(last, one);
  if (check == nullptr || !check->executed || !run.is_answered(*check) || last->executed != act.at) return;
  for (const Fact* write : run.events(FactKind::key_set, {*check->executed, *check->executed}))
    if (write->peer == act.who) return;  // such as the INCR for a token
  bool is_stale = false;
  for (const KeyLease* key : run.keys(act.resource, {*check->executed, act.at})) {
    if (key->node != check->server) continue;
    if (key->life.begin == check->executed || key->life.end == check->executed ||
        std::count(key->retimed.begin(), key->retimed.end(), check->executed) > 0)
      return;
    is_stale = is_stale || (key->life.end == act.at && key->life.begin > check->executed);
  }
  if (is_stale)
    cause.evidence.push_back(
        {.pattern = "{who} had checked the key in a separate request at {at}, before {whom} wrote it",
         .who = act.who,
         .whom = act.whom,
         .at = check->life.begin,
         .event = FactKind::message_sent,
         .label = "checks the key in a separate request"});
}

}  // namespace

std::optional<Cause> cause_of_key_loss(const CauseIndex& run, const Hold& first, const Hold& second, TrueTime at) {
  return KeyLoss(run, first, second, at).find();
}

Cause cause_of_foreign_act(const CauseIndex& run, Mechanism mechanism, Evidence act) {
  Cause cause{mechanism, {{.pattern = "{who}", .who = act.who, .at = act.at}}};
  const Hold* own = run.served_by(act.who, act.group.front(), act.resource, act.at);
  if (own == nullptr) own = run.last_attempt(act.who, act.resource, act.at);
  const bool was_holder = own != nullptr && own->granted && *own->granted <= act.at;
  // Only an overwrite can rest on a comparison with the client's own clock.
  if (mechanism != Mechanism::foreign_overwrite || !run.add_clock_offset(act.who, act.at, cause)) {
    const auto is_own = [&act](const Fact& grant) { return grant.process == act.who; };
    if (own != nullptr ? !own->granted : run.last(FactKind::granted, act.at, is_own) == nullptr)
      cause.evidence.push_back({.pattern = ", which had not acquired the lock,"});
    else if (was_holder && own->valid_until <= act.at)
      cause.evidence.push_back({.pattern = ", whose own lease had expired,"});
  }
  cause.evidence.push_back(act);
  if (own != nullptr) add_stale_check(run, act, was_holder ? own->believed_until : own->asked, cause);
  // A client that renews whatever key it finds needs no fault for that.
  if (own == nullptr || (mechanism == Mechanism::foreign_renewal && !own->granted && run.keys_of(*own, act.at).empty()))
    return cause;
  add_faults_of_attempt(run, *own, act.at, cause);
  if (names_fault(cause)) return cause;
  // Clients may race to take over the key of one that has crashed.
  for (const KeyLease* key : run.keys(act.resource, {own->asked, act.at}))
    if (const Condition* crash = run.condition(run.owner_of(*key), Condition::Trouble::crashed, key->life);
        crash != nullptr && key->end == KeyLease::End::overwritten)
      add_fault(cause, run.crash_as(*crash, "{who} {detail} at {at}"));
  return cause;
}

}  // namespace lockstep::exports
