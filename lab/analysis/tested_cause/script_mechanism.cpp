#include "lab/analysis/tested_cause/script_mechanism.hpp"

#include "lab/analysis/cause/events.hpp"
#include "lab/analysis/cause/late_holder.hpp"
#include "lab/analysis/tested_cause/fault_evidence.hpp"

namespace lockstep::exports {
namespace {

class ScriptMechanism {
 public:
  ScriptMechanism(const CauseIndex& run, const Violation& violation, std::span<const ProcessId> wrong_clocks)
      : run_(run), violation_(violation), at_(violation.at) {
    for (const ProcessId one : wrong_clocks) (run.has_role(one, Role::client) ? client_clock_ : server_clock_) = true;
    for (const Condition& one : run.story.conditions)
      lost_data_ = lost_data_ || has_lost_data(run, one, at_ + violation.lasted);
  }

  Mechanism of_overlap(Mechanism inferred) {
    using enum Mechanism;
    violation_.check == Check::stale_write ? find_writer_and_rival()
                                           : add_holders(run_.holders(violation_.resource, {at_, at_}));
    const bool is_by_clock_setting =
        (inferred == client_clock && !client_clock_) || (inferred == server_clock && !server_clock_);
    if (holders_.size() < 2 || is_by_clock_setting) return inferred;
    for (const Holder& holder : holders_) {
      if (holder.hold->believed_until < at_) continue;
      if (foreign_deletion(run_, *holder.hold, holder.expired.value_or(at_)) != nullptr) return foreign_delete;
      if (holder.hold->others_max > 0) continue;
      for (const KeyLease* key : ended_keys(run_, *holder.hold, holder.expired.value_or(at_))) {
        lost_key_ = lost_key_ || key->end == KeyLease::End::lost;
        expired_key_ = expired_key_ || key->end == KeyLease::End::expired;
        removed_by_client_ =
            removed_by_client_ || (key->end != KeyLease::End::lost && run_.has_role(key->ended_by, Role::client));
      }
    }
    for (const Mechanism one : {inferred, lost_in_restart, server_clock, client_clock, paused_past_expiry,
                                expired_when_granted, slowed_past_expiry, lease_overestimated})
      if (is_borne_out(one)) return one;
    return unknown;
  }

  /// A wrong clock or lost data can block a lock of any design, in ways that look like the lock's mistakes.
  Mechanism of_wait(Mechanism inferred) const {
    const auto is_client_crash = [](const InjectedFault& one) {
      return one.is(Trouble::crashed) && !one.is_of_servers;
    };
    const auto explains_wait = [&](const InjectedFault& one) {
      return is_client_crash(one) ? inferred == Mechanism::crashed_holder : one.span.length() * 2 > violation_.lasted;
    };
    if ((!server_clock_ && !lost_data_) || has_fault(explains_wait)) return inferred;
    return server_clock_ ? Mechanism::server_clock : Mechanism::lost_in_restart;
  }

  /// Of several servers, the trace does not say whose counter a token came from.
  Mechanism of_token_order() const {
    return lost_data_ && run_.node_count() > 1 ? Mechanism::lost_in_restart : Mechanism::unordered_tokens;
  }

 private:
  using Trouble = Condition::Trouble;

  struct Holder {
    const Hold* hold;                 ///< the outermost
    std::optional<TrueTime> expired;  ///< on its own clock, with all nested leases
  };

  template <class Matches>
  bool has_fault(Matches matches) const {
    return std::any_of(run_.faults().begin(), run_.faults().end(), matches);
  }
  template <class Matches>
  bool has_holder(Matches matches) const {
    return std::any_of(holders_.begin(), holders_.end(), matches);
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
  bool client_clock_ = false, server_clock_ = false, lost_data_ = false;
  std::vector<Holder> holders_;  // in the order of their grants
  bool removed_by_client_ = false, lost_key_ = false, expired_key_ = false;
};

}  // namespace

Mechanism script_mechanism(const CauseIndex& run, const Violation& violation, std::span<const ProcessId> wrong_clocks,
                           Mechanism inferred) {
  using enum Mechanism;
  // These are read from events of the program, the store or the servers.
  for (const Mechanism direct : {without_lock, unprotected_access, delayed_write, slow_store, evicted,
                                 deleted_by_operator, failover, key_restored})
    if (inferred == direct) return inferred;
  ScriptMechanism observed(run, violation, wrong_clocks);
  if (violation.check == Check::token_order && inferred == unordered_tokens) return observed.of_token_order();
  if (violation.check == Check::stuck_lock) return observed.of_wait(inferred);
  if (violation.check != Check::mutual_exclusion && violation.check != Check::lease_overlap &&
      violation.check != Check::stale_write)
    return inferred;
  return observed.of_overlap(inferred);
}

}  // namespace lockstep::exports
