// The faults that a failure needs beside the one that its mechanism names.
#include "lab/analysis/cause/cause_index.hpp"

namespace lockstep::exports {

void add_faults_of_holder(const CauseIndex& run, const Hold& hold, TrueTime at, Cause& cause) {
  const TrueTime taken = run.taken_at(hold);
  const std::vector<const KeyLease*> keys = run.keys_of(hold, at);
  const bool has_expired = hold.valid_until <= at;
  for (const Disturbance& fault : run.delays_of(hold.client, {hold.asked, std::max(hold.believed_until, at)})) {
    if (fault.effect.begin > at) continue;
    const ProcessId server = fault.request != nullptr ? fault.request->server : ProcessId();
    // Its work waits for the store, but not for renewals. Without this delay it would have finished before `at`.
    const bool delays_work = !run.has_role(server, Role::node) || fault.effect.end <= *hold.granted;
    const bool made_it_late = delays_work && fault.effect.end >= taken && fault.overlap * 20 > at - taken &&
                              hold.believed_until - fault.overlap <= at;
    // With a key on that node too, it would have kept its majority.
    const bool cost_a_node = run.has_role(server, Role::node) && run.nodes_asked(hold) > 2 && !has_expired &&
                             std::none_of(keys.begin(), keys.end(), [&](const KeyLease* key) {
                               return key->node == server && key->life.end > at;
                             });
    if (made_it_late || cost_a_node) add_fault(cause, fault.evidence);
  }
  const bool is_holders_fault =
      cause.mechanism == Mechanism::paused_past_expiry || cause.mechanism == Mechanism::slow_store ||
      cause.mechanism == Mechanism::delayed_write || cause.mechanism == Mechanism::work_outlasted_lease;
  if (is_holders_fault) return;
  add_faults(cause, run.failovers(FactKind::role_changed, {hold.asked, at}));
  if (cause.mechanism ==
      Mechanism::failover) {  // what kept the key from the new master, or the holder with the old one
    if (const Fact* promotion = run.last(FactKind::role_changed, at, [](const Fact& fact) { return fact.value == 1; }))
      add_faults(cause, run.server_faults({std::min(taken, promotion->at), promotion->at}));
  }
  if (!names_fault(cause)) add_faults_of_attempt(run, hold, at, cause);
}

void add_faults_of_attempt(const CauseIndex& run, const Hold& hold, TrueTime until, Cause& cause) {
  const TimeSpan window{hold.asked, until};
  for (const KeyLease* key : run.keys_of(hold, until)) {
    if (key->life.end > until) continue;
    if (const Condition* crash = run.condition(key->node, Condition::Trouble::crashed, {key->life.end, key->life.end});
        crash != nullptr && !key->ended_by && key->end != KeyLease::End::expired)
      add_fault(cause, run.crash_as(*crash, "{who} {detail} at {at} and lost {whom}'s key", hold.client));
    if (key->end == KeyLease::End::overwritten && run.has_role(key->ended_by, Role::client) &&
        run.clock_offset(key->ended_by, key->life.end) > 1s)
      add_fault(cause, run.offset_as(key->ended_by, key->life.end, "{who}'s clock was {length} {detail}"));
    if (key->end == KeyLease::End::expired)
      for (const Evidence& clock : run.clock_faults(key->node, ClockKind::wall, key->life, 1, key->life.length() / 10))
        add_fault(cause, clock);
  }
  add_faults(cause, run.failovers(FactKind::role_changed, window));
  if (const Condition* crash = run.condition(hold.client, Condition::Trouble::crashed, window);
      crash != nullptr && crash->span.begin >= hold.asked && !hold.release)
    add_fault(cause, run.crash_as(*crash, "{who} {detail} at {at}"));
  Disturbances faults = run.delays_of(hold.client, window);
  // A client can do without one server of several, so its own faults come first.
  std::stable_partition(faults.begin(), faults.end(), [](const Disturbance& one) { return !one.fault->is_of_servers; });
  const Duration most = longest(faults).overlap;
  for (const Disturbance& fault : faults) {
    const bool is_broken = fault.request != nullptr && !run.is_answered(*fault.request);
    const bool is_last = fault.effect.end + 100ms > until;
    if (fault.overlap * 5 > window.length() ||
        ((is_broken || is_last || (!names_fault(cause) && most > 1s)) && fault.overlap == most))
      add_fault(cause, fault.evidence);
  }
}

void add_faults_of_rival(const CauseIndex& run, const Hold& holder, const Hold& rival, Cause& cause) {
  const TrueTime taken = run.taken_at(holder);
  if (rival.asked >= holder.asked) return;
  for (const Disturbance& fault : run.delays_of(rival.client, {rival.asked, *rival.granted}))
    if (fault.effect.begin <= holder.asked && taken <= fault.effect.end) add_fault(cause, fault.evidence);
}

}  // namespace lockstep::exports
