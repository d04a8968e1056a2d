// When each excuse applies. The judges ask only once they have found a breach, so an excuse that applies is used.
#include <algorithm>

#include "lab/analysis/contract/lock_judge.hpp"
#include "lab/input/limits.hpp"
#include "sim/services/list/words.hpp"

namespace lockstep::analysis {
namespace {

bool is_watch_of(ProcessId client, const Fact& fact) {
  return fact.kind == FactKind::message_sent && fact.process == client && words_of(fact.operation).also == "Watch";
}

TrueTime end_of_lost_revision(std::span<const Fact> wait, ProcessId client) {
  TrueTime end{};
  bool watches = false;
  for (const Fact& fact : wait) {
    watches = watches || is_watch_of(client, fact);
    if (fact.kind == FactKind::memory_lost) end = TrueTime::max();
    if (fact.kind == FactKind::message_sent && fact.process == client &&
        (words_of(fact.operation).also == "Range" || words_of(fact.operation).also == "Txn"))
      end = std::min(end, fact.at);
  }
  return watches ? end : TrueTime();
}

TrueTime end_of_dead_watch(std::span<const Fact> wait, ProcessId client) {
  const Fact* watch = nullptr;
  TrueTime end{};
  for (const Fact& fact : wait) {
    if (is_watch_of(client, fact)) {
      watch = &fact;
      end = std::min(end, fact.at);
    } else if (watch != nullptr && fact.process == watch->peer) {
      if (is_power_loss(fact)) end = TrueTime::max();
      if (fact.kind != FactKind::message_sent || fact.peer != client) continue;
      if (end == TrueTime::max() || fact.operation == watch->operation) watch = nullptr;
      end = std::min(end, fact.at);
    }
  }
  return end;
}

TrueTime end_of_restored_key(const Hearing& hearing) {
  TrueTime end{};
  if (hearing.contract.is_on_redis || hearing.scenario.nodes.size() == 1) return end;
  for (const Acquisition& one : hearing.run.history.acquisitions())
    if (const Moment left = std::min(one.release_started, one.refused);
        one.resource == hearing.lock && left && left.at <= hearing.conditions.lost_data_at())
      end = std::max(end, hearing.run.history.crash_after(one.client, left.fact).at);
  return end;
}

}  // namespace

bool Hearing::excuses(Excuse excuse, bool applies) {
  if (!applies || denied[static_cast<std::size_t>(excuse)]) return false;
  used.set(static_cast<std::size_t>(excuse));
  return true;
}

bool Hearing::postpones(Excuse excuse, Overdue& wait, TrueTime end) {
  SIM_ASSERT(now - wait.since > wait.limit, "only an overdue wait needs an excuse");
  if (!denied[static_cast<std::size_t>(excuse)]) wait.since = std::max(wait.since, end);
  return excuses(excuse, now - wait.since <= wait.limit);
}

bool Hearing::postpones_until_calm(Overdue& wait) {
  for (const auto& [excuse, end] : conditions.ends())
    if (postpones(excuse, wait, end)) return true;
  return false;
}

bool Hearing::excuses_by_clock(TrueTime began) {
  return excuses(Excuse::wrong_clock, reaches(conditions.wrong_clock_until(), began));
}

void LockJudge::note_user(ProcessId client) {
  if (contract_.key != Contract::Key::none) return;
  const TrueTime since = users_since_.try_emplace(client, hearing_.now).first->second;
  if (since <= conditions_.rolled_back_at()) old_user_at_ = hearing_.now;
}

bool LockJudge::may_have_wrong_count(TrueTime then) const {
  return contract_.is_on_redis && contract_.key == Contract::Key::none && conditions_.has_lost_data() &&
         (found_empty_at_ <= conditions_.lost_data_at() || then < found_empty_at_);
}

bool LockJudge::excuses_by_lost_data(TrueTime began) {
  const auto has_inconsistent_servers = [this] {
    if (hearing_.scenario.nodes.size() <= contract_.voters) return false;
    return !hearing_.run.trace.observed().server_state ||
           (contract_.is_on_redis ? !hearing_.servers().has_one_master() : hearing_.servers().has_diverged());
  };
  return conditions_.has_lost_data() &&
         hearing_.excuses(Excuse::lost_data, hearing_.reaches(conditions_.rolled_back_at(), began) ||
                                                 old_user_at_ >= began || may_have_wrong_count(began) ||
                                                 has_inconsistent_servers());
}

/// For a TTL, a key on a node that has failed may still make a majority.
bool LockJudge::is_split_by_scenario(const Call& call, TrueTime since) const {
  const auto is_rival = [&call](const Call& other) {
    return other.client != call.client && other.state == Call::State::waiting;
  };
  const auto had_quorum = [&](const Call& one) { return one.had_quorum - since > contract_.ttl; };
  return contract_.voters > 1 && conditions_.has_fault_in_force() &&
         hearing_.scenario.algorithm.settled_retry_delay().is_constant() &&
         std::any_of(calls_.begin(), calls_.end(), is_rival) && std::none_of(calls_.begin(), calls_.end(), had_quorum);
}

bool LockJudge::excuses_wait(const Call& call, Overdue wait) {
  using enum Excuse;
  constexpr Duration repl_timeout = 60s;
  const auto until = [&](Excuse excuse, TrueTime end) { return hearing_.postpones(excuse, wait, end); };
  const bool acquires = call.state == Call::State::waiting;
  if (hearing_.postpones_until_calm(wait) || hearing_.excuses(fault, !acquires && conditions_.has_fault_in_force()) ||
      hearing_.excuses(split_vote, acquires && is_split_by_scenario(call, wait.since)))
    return true;
  const std::span<const Fact> facts = hearing_.run.trace.facts().first(hearing_.index);
  for (const auto& [node, key] : keys_.present())
    if (const TrueTime end = keys_.end_of(*key); acquires && follows_key() && end != TrueTime::max() &&
                                                 facts[key->written].at < wait.since &&
                                                 until(leftover_key, end - contract_.ttl))
      return true;
  const Duration timeout = hearing_.scenario.algorithm.node_timeout;
  return (contract_.replicas > 0 && !conditions_.has_only_crashed_clients() &&
          until(replica_timeout, wait.since + repl_timeout)) ||
         (timeout > contract_.ttl && timeout <= limits::duration && !conditions_.is_faultless() &&
          until(request_timeout, wait.since + timeout)) ||
         (acquires && conditions_.has_lost_data() &&
          (until(restored_key, end_of_restored_key(hearing_)) ||
           until(lost_revision, end_of_lost_revision(facts.subspan(call.began), call.client)))) ||
         until(dead_watch, end_of_dead_watch(facts.subspan(call.began), call.client));
}

/// On Redis a key expires, so only an undisturbed call has to remove it. A session keeps its key alive.
bool LockJudge::excuses_leftover(const LockKey& key, const Done& done) {
  const TrueTime calm = conditions_.calm_since();
  const bool may_be_late = with_late_requests_.contains(key.owner);
  if (!contract_.is_on_redis && !may_be_late && calm < hearing_.now &&
      outlasts(key, std::max(done.at, calm) + contract_.patience))
    return false;
  return hearing_.excuses(Excuse::uncertain_release,
                          calm > done.began_at || done.is_in_doubt || may_be_late || done.awaited.contains(key.node) ||
                              key.asked_for < done.began || conditions_.is_impaired(key.node)) ||
         hearing_.excuses_by_clock(busy_since_);
}

void LockJudge::end_excuses() {
  if (!calls_.empty() || hearing_.reaches(conditions_.calm_since(), hearing_.now) || conditions_.has_fault_in_force())
    return;
  busy_since_ = hearing_.now;
  if (may_have_wrong_count(hearing_.now) && hearing_.run.trace.observed().server_state &&
      !hearing_.servers().has_key(conditions_, hearing_.now))
    found_empty_at_ = hearing_.now;
  std::erase_if(with_late_requests_, [this](ProcessId client) {
    return !has_live_key() &&
           !hearing_.reaches(hearing_.run.trace.facts()[hearing_.last_doubt[client.value]].at, hearing_.now);
  });
}

}  // namespace lockstep::analysis
