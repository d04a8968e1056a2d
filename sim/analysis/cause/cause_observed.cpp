#include "sim/analysis/cause/cause_observed.hpp"

#include "sim/analysis/cause/late_holder.hpp"

namespace lockstep::exports {
namespace {

class ObservedCause {
 public:
  ObservedCause(const CauseIndex& run, const Violation& violation, std::vector<Evidence> faults)
      : run_(run), violation_(violation), at_(violation.at), cause_{Mechanism::unknown, std::move(faults)} {
    for (Evidence& one : cause_.evidence) {
      if (one.fault > run.faults().size()) (run.has_role(one.who, Role::client) ? client_clock_ : server_clock_) = true;
      if (one.fault == 0 || one.fault > run.faults().size()) continue;
      const InjectedFault& fault = *faults_.emplace_back(&run.faults()[one.fault - 1]);
      if (!fault.is_of_servers || !fault.is(Trouble::crashed) || !has_lost_data(fault)) continue;
      lost_data_ = true;
      if (fault.span.length() >= 1s)
        one.pattern = "{group} {was} down from {at} to {until} and lost data";
      else if (one.group.size() == 1)
        one = run.crash_as(*fault.condition, "{who} {detail} at {at} and lost data");
    }
  }

  std::optional<Cause> of_overlap(Mechanism inferred) {
    using enum Mechanism;
    violation_.check == Check::stale_write ? find_writer_and_rival()
                                           : add_holders(run_.holders(violation_.resource, {at_, at_}));
    const bool is_by_clock_setting =
        (inferred == client_clock && !client_clock_) || (inferred == server_clock && !server_clock_);
    if (holders_.size() < 2 || is_by_clock_setting) return std::nullopt;
    for (Evidence& one : cause_.evidence)
      if (one.fault > run_.faults().size() && one.length == 0s) measure_drift(one);
    const std::ptrdiff_t faults = std::ssize(cause_.evidence);
    for (const Holder& holder : holders_) add_events(holder);
    std::stable_sort(cause_.evidence.begin() + faults, cause_.evidence.end(),
                     [](const Evidence& a, const Evidence& b) { return a.at < b.at; });
    if (holders_.size() == 2) add_unfenced_read(run_, *holders_.front().hold, *holders_.back().hold, cause_);
    for (const Mechanism one :
         {deleted_permit_ ? foreign_delete : inferred, lost_in_restart, server_clock, client_clock, paused_past_expiry,
          expired_when_granted, slowed_past_expiry, lease_overestimated})
      if (cause_.mechanism == unknown && is_borne_out(one)) cause_.mechanism = one;
    return cause_;
  }

  /// A wrong clock or lost data can block a lock of any design, in ways that look like the lock's mistakes.
  std::optional<Cause> of_wait(Mechanism inferred) {
    if (!server_clock_ && !lost_data_) return std::nullopt;
    const TrueTime end = at_ + violation_.lasted;
    Evidence kept{.pattern = "a key of the lock remained on {group} for most of the wait"};
    for (const KeyLease* key : run_.keys(violation_.resource, {at_, end}))
      if ((std::min(key->life.end, end) - std::max(key->life.begin, at_)) * 2 > violation_.lasted)
        kept.group.push_back(key->node);
    const auto is_long_outage = [this](const InjectedFault& one) {
      return (one.is_of_servers || !one.is(Trouble::crashed)) && one.span.length() * 2 > violation_.lasted;
    };
    if (has_fault(is_long_outage)) return std::nullopt;
    cause_.evidence.push_back({.pattern = "no attempt by {group} succeeded from {at} to {until}",
                               .group = violation_.clients,
                               .at = at_,
                               .until = end});
    if (!kept.group.empty()) cause_.evidence.push_back(kept);
    const bool has_crashed_client = has_fault([](auto& one) { return one.is(Trouble::crashed) && !one.is_of_servers; });
    cause_.mechanism = inferred == Mechanism::crashed_holder && has_crashed_client ? inferred
                       : server_clock_                                             ? Mechanism::server_clock
                                                                                   : Mechanism::lost_in_restart;
    return cause_;
  }

  /// Of several servers, the trace does not say whose counter a token came from.
  std::optional<Cause> of_token_order() {
    if (run_.node_count() == 1 || (run_.is_replicated() && !lost_data_)) return std::nullopt;
    cause_.mechanism = lost_data_ ? Mechanism::lost_in_restart : Mechanism::unordered_tokens;
    cause_.evidence.push_back({.pattern = "{who} received fencing token {count}, no larger than {whom}'s earlier one",
                               .who = violation_.clients.front(),
                               .whom = violation_.clients.back(),
                               .at = at_,
                               .count = run_.trace.facts()[violation_.fact].extra});
    return cause_;
  }

 private:
  using Trouble = Condition::Trouble;

  struct Holder {
    const Hold* hold;                 ///< the outermost
    std::optional<TrueTime> expired;  ///< on its own clock, with all nested leases
  };

  template <class Matches>
  bool has_fault(Matches matches) const {
    return std::any_of(faults_.begin(), faults_.end(), [&](const InjectedFault* one) { return matches(*one); });
  }
  template <class Matches>
  bool has_holder(Matches matches) const {
    return std::any_of(holders_.begin(), holders_.end(), matches);
  }

  /// Its keys do not show all that a server loses, such as a counter or a member of a set.
  bool has_lost_data(const InjectedFault& crash) const {
    const auto is_own = [&crash](const Fact* fact) { return crash.hits(fact->process); };
    for (const Fact* load : run_.events(FactKind::data_loaded, {crash.span.end, run_.story.end}))
      if (is_own(load)) return load->extra > 0;
    const auto commands = run_.events(FactKind::command_executed, {TrueTime(), crash.span.begin});
    const auto writes = run_.events(FactKind::key_set, {TrueTime(), crash.span.begin});
    return crash.condition->lost_memory && crash.span.end <= at_ + violation_.lasted &&
           (std::any_of(writes.begin(), writes.end(), is_own) || std::any_of(commands.begin(), commands.end(), is_own));
  }

  void measure_drift(Evidence& drift) const {
    const Duration gain = run_.clock_gain(drift.who, ClockKind::wall, {TrueTime(), at_});
    const std::vector<Evidence> measured =
        run_.clock_faults(drift.who, ClockKind::wall, {TrueTime(), at_}, gain > 0s ? 1 : -1, 0s);
    if (measured.size() == 1) drift = measured.front();
  }

  /// They need not overlap: the writer's acquire may return after the rival has left.
  void find_writer_and_rival() {
    const Hold* writer = run_.hold(run_.trace.facts()[violation_.fact].acquisition);
    const Hold* rival = run_.last_grant(violation_.clients.back(), violation_.resource, at_);
    if (writer == nullptr || rival == nullptr || !writer->granted || writer->resource != rival->resource) return;
    at_ = std::max(*writer->granted, *rival->granted);
    add_holders({writer, rival});
  }

  void add_holders(std::vector<const Hold*> holds) {
    std::sort(holds.begin(), holds.end(), [](const Hold* a, const Hold* b) { return a->grant_fact < b->grant_fact; });
    for (const Hold* hold : holds) {
      const std::optional<TrueTime> expired = hold->believed_until < at_ ? std::nullopt : lapse_before(*hold, at_);
      const auto outer = std::find_if(holders_.begin(), holders_.end(),
                                      [hold](const Holder& one) { return one.hold->client == hold->client; });
      if (outer == holders_.end())
        holders_.push_back({hold, expired});
      else
        outer->expired = outer->expired && expired ? std::max(outer->expired, expired) : std::nullopt;
    }
  }

  void add_events(const Holder& holder) {
    const Hold& hold = *holder.hold;
    const auto add = [&](std::string_view pattern, TrueTime at) {
      cause_.evidence.push_back({.pattern = pattern, .who = hold.client, .at = at});
    };
    add("{who} acquired the lock at {at}", *hold.granted);
    if (hold.believed_until < at_) return add("{who} left the critical section at {at}", hold.believed_until);
    if (&holder == &holders_.back() && holders_.front().hold->believed_until >= at_) {
      Evidence others{.pattern = ", while {group} {was} still in the critical section", .at = *hold.granted};
      for (const Holder& other : holders_)
        if (&other != &holder) others.group.push_back(other.hold->client);
      cause_.evidence.push_back(std::move(others));
    }
    if (const auto next = std::upper_bound(hold.extended.begin(), hold.extended.end(), holder.expired.value_or(at_));
        next != hold.extended.begin())
      add("{who} counted a renewal at {at}", *std::prev(next));
    hold.others_max == 0 ? add_lost_keys(holder) : add_foreign_deletion(holder);
    if (!holder.expired) return;
    if (const Exchange* request = last_disturbed_request(hold.client, {hold.asked, *holder.expired}))
      cause_.evidence.push_back({.pattern = run_.is_answered(*request)
                                                ? "{who} waited for {whom} from {at} to {until}"
                                                : "{who}'s request at {at} got no result from {whom} in time",
                                 .who = hold.client,
                                 .whom = request->server,
                                 .at = request->life.begin,
                                 .until = request->life.end});
    add(*holder.expired <= *hold.granted ? "{who}'s lease had already expired when its acquire returned"
        : std::count(hold.not_extended.begin(), hold.not_extended.end(), *holder.expired) > 0
            ? "{who}'s lease was reported lost at {at}"
            : "{who}'s lease expired at {at}",
        std::max(*holder.expired, *hold.granted));
  }

  const Exchange* last_disturbed_request(ProcessId client, TimeSpan window) const {
    const Exchange* last = nullptr;
    for (const Exchange* one : run_.requests(client, window))
      if (run_.has_role(one->server, Role::node) && one->life.begin < window.end && !run_.delays_of(*one).empty())
        last = one;
    return last;
  }

  /// Those that ended before its lease did.
  void add_lost_keys(const Holder& holder) {
    using End = KeyLease::End;
    std::vector<const KeyLease*> keys = run_.keys_of(*holder.hold, at_);
    // The other copies only follow the first.
    if (run_.is_replicated() && run_.nodes_asked(*holder.hold) <= 1 && !lost_data_ && !keys.empty())
      keys = {*std::min_element(keys.begin(), keys.end(), [](auto* a, auto* b) { return a->life.end < b->life.end; })};
    for (const KeyLease* key : keys) {
      if (key->life.end > holder.expired.value_or(at_) || key->end == End::alive || key->end == End::moved) continue;
      const bool is_by_client = key->end != End::lost && run_.has_role(key->ended_by, Role::client);
      removed_by_client_ = removed_by_client_ || is_by_client;
      expired_key_ = expired_key_ || key->end == End::expired;
      lost_key_ = lost_key_ || key->end == End::lost;
      cause_.evidence.push_back({.pattern = key->end == End::expired ? "{who}'s key expired on {group} at {at}"
                                            : !is_by_client          ? "{who}'s key was gone from {group} at {at}"
                                            : key->end == End::deleted
                                                ? "{whom} deleted {who}'s key on {group} at {at}"
                                                : "{whom} overwrote {who}'s key on {group} at {at}",
                                 .who = holder.hold->client,
                                 .whom = key->ended_by,
                                 .group = {key->node},
                                 .at = key->life.end});
      if (key->end == End::expired) date_by_removal(*key, cause_.evidence.back());
      join_last_two();
    }
  }

  /// On etcd, a key outlives its deadline until the leader looks.
  void date_by_removal(const KeyLease& key, Evidence& expiry) const {
    for (const Fact* found : run_.events(FactKind::key_expired, {key.life.end, at_}))
      if (found->process == key.node && found->resource == key.resource && found->token == key.token) {
        expiry.pattern = "{group} found {who}'s key expired at {at}";
        expiry.at = found->at;
        return;
      }
  }

  /// A shared lock has no key for each holder, unless one has the holder's owner token as its value.
  void add_foreign_deletion(const Holder& holder) {
    const Hold& hold = *holder.hold;
    for (const Fact* fact :
         run_.events(FactKind::key_deleted, {hold.asked, std::max(hold.asked, holder.expired.value_or(at_))})) {
      if (hold.token == 0 || fact->token != hold.token || fact->peer == hold.client) continue;
      // A set has its first member's token, and anybody may remove its last one.
      const Hold* earlier = run_.last_grant(fact->peer, hold.resource, fact->at);
      if (earlier == nullptr || earlier->acquisition != fact->acquisition || earlier->grant_fact > hold.grant_fact ||
          earlier->believed_until > fact->at)
        continue;
      removed_by_client_ = deleted_permit_ = true;
      cause_.evidence.push_back({.pattern = "{whom} deleted {who}'s key on {group} at {at}",
                                 .who = hold.client,
                                 .whom = fact->peer,
                                 .group = {fact->process},
                                 .at = fact->at});
    }
  }

  /// The same event on several nodes is one clause.
  void join_last_two() {
    const Evidence& last = cause_.evidence.back();
    Evidence& before = cause_.evidence.end()[-2];
    if (before.pattern != last.pattern || before.at != last.at || before.whom != last.whom) return;
    before.group.push_back(last.group.front());
    cause_.evidence.pop_back();
  }

  bool is_hit(const Holder& holder, Trouble trouble, TimeSpan during) const {
    return has_fault([&](const InjectedFault& one) {
      return one.is(trouble) && one.hits(holder.hold->client) && one.span.begin <= during.end &&
             one.span.end > during.begin;
    });
  }

  bool is_borne_out(Mechanism mechanism) const {
    using enum Mechanism;
    const bool has_expired = has_holder([](const Holder& one) { return one.expired.has_value(); });
    const bool has_suspension = has_fault([](auto& one) { return one.is(Trouble::suspended) && !one.is_of_servers; });
    const bool is_excused = has_expired || has_suspension || lost_data_ || server_clock_ || client_clock_;
    const bool missed_renewal = has_expired && !lost_key_;
    switch (mechanism) {
      case lost_in_restart:
        return lost_data_ && (lost_key_ || !has_expired);
      case server_clock:
        return server_clock_;
      case client_clock:
        return client_clock_;
      case paused_past_expiry:  // a suspended client's own clock shows no expiry
        return has_holder([this](const Holder& one) {
          const TimeSpan held{*one.hold->granted, at_};
          return (one.expired && is_hit(one, Trouble::stopped, held)) || is_hit(one, Trouble::suspended, held);
        });
      case slowed_past_expiry:
        return !is_borne_out(paused_past_expiry) && has_holder([this](const Holder& one) {
          return one.expired && is_hit(one, Trouble::slowed, {*one.hold->granted, at_});
        });
      case expired_when_granted:
        return has_holder([this](const Holder& one) {
          const TimeSpan wait = one.hold->wait(at_);
          return is_hit(one, Trouble::suspended, wait) ||
                 (one.expired && *one.expired - wait.end < wait.end - run_.taken_at(*one.hold));
        });
      case renewal_cut_off:
        return missed_renewal && has_fault([](auto& one) { return !one.links.empty(); });
      case renewal_unanswered:
        return missed_renewal && has_fault([](auto& one) { return one.is_of_servers; });
      case work_outlasted_lease:  // without the faults it did not
        return false;
      case foreign_delete:
      case foreign_overwrite:
      case late_release:
        return removed_by_client_ || !is_excused;
      case lease_overestimated:
        return expired_key_ && !is_excused;
      default:  // the rest accuse the lock
        return !is_excused;
    }
  }

  const CauseIndex& run_;
  const Violation& violation_;
  TrueTime at_;
  Cause cause_;
  std::vector<const InjectedFault*> faults_;
  bool client_clock_ = false, server_clock_ = false, lost_data_ = false;
  std::vector<Holder> holders_;  // in the order of their grants
  bool removed_by_client_ = false, deleted_permit_ = false, lost_key_ = false, expired_key_ = false;
};

}  // namespace

std::optional<Cause> observed_cause(const CauseIndex& run, const Violation& violation, std::vector<Evidence> faults,
                                    Mechanism inferred) {
  using enum Mechanism;
  // These are read from events of the program, the store or the servers.
  for (const Mechanism direct :
       {without_lock, unprotected_access, delayed_write, slow_store, evicted, failover, key_restored})
    if (inferred == direct) return std::nullopt;
  ObservedCause observed(run, violation, std::move(faults));
  if (violation.check == Check::token_order && inferred == unordered_tokens) return observed.of_token_order();
  if (violation.check == Check::stuck_lock) return observed.of_wait(inferred);
  if (violation.check != Check::mutual_exclusion && violation.check != Check::lease_overlap &&
      violation.check != Check::stale_write)
    return std::nullopt;
  return observed.of_overlap(inferred);
}

}  // namespace lockstep::exports
