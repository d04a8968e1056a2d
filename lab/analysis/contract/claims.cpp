// The obligations that one event breaks: a grant, a renewal, or a change of a key.
#include <fmt/format.h>

#include <algorithm>

#include "algorithms/registry.hpp"
#include "lab/analysis/contract/lock_judge.hpp"
#include "lab/scenario/format/client_defaults.hpp"
#include "sim/check/words.hpp"
#include "sim/services/list/words.hpp"

namespace lockstep::analysis {
namespace {

/// Redis counts in whole milliseconds.
constexpr Duration key_resolution = 1ms + 50us;

bool is_watching(const Scenario& scenario, std::string_view client) {
  return std::any_of(scenario.clients.begin(), scenario.clients.end(), [&](const ClientSpec& spec) {
    return spec.name == client && watches_for_loss(spec, *find_algorithm(scenario.algorithm_of(spec).name));
  });
}

}  // namespace

/// A cluster that has lost data may count revisions anew.
bool LockJudge::follows_key() const {
  return contract_.key == Contract::Key::on_each_node ||
         (contract_.key == Contract::Key::head_of_queue && !conditions_.has_lost_data());
}

bool LockJudge::is_valid(const Call& call) const {
  return call.state == Call::State::held && !call.is_lost &&
         hearing_.read(call.client, call.clock) + 2 * key_resolution < call.until;
}

/// No waiter stands in its way.
bool LockJudge::is_reentry(const Call& call) const {
  return contract_.reentrant && contract_.is_exclusive() &&
         call.began < hearing_.run.history.find(call.id)->started.fact;
}

LockJudge::Call* LockJudge::find(AcquisitionId id) {
  const auto found = std::find_if(calls_.rbegin(), calls_.rend(), [id](const Call& call) { return call.id == id; });
  return found == calls_.rend() ? nullptr : &*found;
}

std::string LockJudge::cite_claim(const Call& call) {
  return (hearing_.run.trace.facts()[call.claimed].kind == FactKind::granted ? "granted at " : "renewed at ") +
         hearing_.cite(call.claimed);
}

/// "; the renewal's request had timed out", or nothing. A script's reply on Redis means whatever its author likes.
std::string_view LockJudge::failure_of_renewal(std::size_t request) const {
  if (request == no_fact || contract_.voters > 1) return "";
  const auto facts = hearing_.run.trace.facts().first(hearing_.index).subspan(request);
  for (const Fact& one : facts) {
    if (one.process != facts.front().process || one.message != facts.front().message) continue;
    if (one.kind == FactKind::request_timed_out) return "; the renewal's request had timed out";
    if (one.kind == FactKind::message_delivered && one.outcome == Outcome::no && !contract_.is_on_redis)
      return "; the renewal's request had been refused";
  }
  return "";
}

/// The client's last request to a server. Those that renew a session name no lock.
std::size_t LockJudge::last_sent_by(ProcessId client, std::size_t since) const {
  const Trace& trace = hearing_.run.trace;
  for (std::size_t i = hearing_.index; i-- > since;)
    if (const Fact& fact = trace.facts()[i]; fact.kind == FactKind::message_sent && fact.process == client &&
                                             fact.peer && trace.role_of(fact.peer) == Role::node &&
                                             (!fact.resource || fact.resource == hearing_.lock))
      return i;
  return no_fact;
}

void LockJudge::on_call(const Fact& fact) {
  if (fact.kind == FactKind::acquire_started) return begin(fact);
  Call* call = find(fact.acquisition);
  if (call == nullptr) return;
  if (call->state == Call::State::waiting) measure_free_wait();
  const bool is_held = call->state == Call::State::held;
  if (fact.kind == FactKind::granted || (fact.kind == FactKind::extended && is_held)) claim(*call, fact);
  if (fact.kind == FactKind::extension_failed && is_held) judge_failed_renewal(*call, fact);
  if (fact.kind == FactKind::lease_abandoned) call->is_lost = call->is_abandoned = true;
  if (fact.kind == FactKind::release_started) {
    call->state = Call::State::releasing;
    call->since = changed_ = fact.at;
  }
  if (fact.kind == FactKind::released || fact.kind == FactKind::refused) finish(*call, fact);
}

void LockJudge::begin(const Fact& fact) {
  Call call{.id = fact.acquisition,
            .client = fact.process,
            .others_max = fact.value,
            .began = hearing_.index,
            .began_at = fact.at,
            .arrived = fact.at,
            .since = fact.at};
  if (const auto done = done_.find(call.client); done != done_.end() && done->second.was_refused)
    call.arrived = done->second.arrived;
  // A client that leaves at its lease's expiry sends no release.
  std::erase_if(calls_, [&](const Call& other) { return other.client == call.client && other.is_abandoned; });
  end_excuses();
  note_user(call.client);
  bool is_alone = true;
  for (Call& other : calls_) {
    other.is_uncontended = other.is_uncontended && is_reentry(other);
    is_alone = is_alone && other.state == Call::State::held && !other.is_abandoned;
    if (other.client != call.client) continue;
    call.began = other.began;
    call.began_at = other.began_at;
  }
  keys_.remove_expired(hearing_.index, fact.at);
  const bool is_settled = changed_ == TrueTime() || !calls_.empty() || fact.at - changed_ > contract_.grace;
  call.is_uncontended = is_alone && is_settled && has_room_for(call) && !refused_ && !contract_.may_linger &&
                        conditions_.has_only_crashed_servers() && conditions_.calm_since() <= fact.at &&
                        (conditions_.is_faultless() || changed_ == TrueTime() || keys_.present().empty());
  if (is_reentry(call)) call.is_uncontended = has_room_for(call) && conditions_.is_faultless();
  done_.erase(call.client);
  calls_.push_back(call);
}

void LockJudge::claim(Call& call, const Fact& fact) {
  const Call before = call;
  const bool is_grant = fact.kind == FactKind::granted;
  const bool ends = fact.value != never_ends;
  if (!is_grant && ends && fact.clock == call.clock && Duration(fact.value) <= call.until) {
    const bool is_by_extend = hearing_.scenario.algorithm.extension && !contract_.renews;
    if (is_by_extend && call.is_stated && hearing_.read(call.client, call.clock) >= call.until &&
        last_request(call) < call.claimed)
      hearing_.blame(Obligation::renewal, last_request(call),
                     fmt::format("{} counted a renewal at {} without a request, although its lease had expired",
                                 hearing_.name_of(call.client), hearing_.cite_present()));
    return;
  }
  call.state = Call::State::held;
  call.since = fact.at;
  call.claimed = hearing_.index;
  call.claimed_after = is_grant || last_request(call) > before.claimed ? last_request(call) : no_fact;
  if (!is_grant && !contract_.is_on_redis) call.claimed_after = last_sent_by(call.client, before.claimed);
  call.clock = fact.clock;
  call.until = Duration(fact.value);
  call.is_stated = ends && (contract_.states_validity || hearing_.run.trace.note_of(hearing_.index) != 0);
  // An assumed validity counts from the call's last request, which a fault can separate from the one that counts.
  // That of a session counts from its last keep-alive.
  const TrueTime calm = conditions_.calm_since();
  call.is_sure =
      call.is_stated || (ends && (contract_.is_on_redis ? calm <= before.since : calm < fact.at - contract_.grace));
  if (is_grant) changed_ = fact.at;
  if (is_grant && hearing_.last_doubt[call.client.value] > call.began) with_late_requests_.insert(call.client);
  if (is_grant && follows_key()) judge_grant(call);
  if (!is_grant && contract_.key == Contract::Key::on_each_node) judge_renewal(call, before);
  if (!is_grant && contract_.key == Contract::Key::head_of_queue)
    judge_validity(call, keys_.of_client(call.client, call.began), "renewed");
  const auto is_outer = [&call](const Call& other) { return other.client == call.client && other.id != call.id; };
  if (is_grant && std::none_of(calls_.begin(), calls_.end(), is_outer)) {
    const Duration late = hearing_.read(call.client, call.clock) - call.until;
    if ((call.is_stated || (contract_.voters > 1 && ends)) && late >= key_resolution)
      hearing_.blame(Obligation::elapsed_time, last_request(call),
                     fmt::format("{} was granted a lease at {} that had expired {} before",
                                 hearing_.name_of(call.client), hearing_.cite_present(), words_of(late)));
    judge_order(call);
  }
  judge_exclusion(call);
}

/// It is from an earlier attempt: the call has asked that server for the lock again since it ended.
bool LockJudge::is_outdated(const LockKey& key, const Call& call) const {
  const TrueTime end = keys_.end_of(key);
  const std::span<const Fact> facts = hearing_.run.trace.facts();
  for (std::size_t i = hearing_.index; i > key.written && facts[i].at > end; --i)
    if (facts[i].kind == FactKind::message_sent && facts[i].acquisition == call.id && facts[i].peer == key.node &&
        words_of(facts[i].operation).use == Use::locking)
      return true;
  return false;
}

void LockJudge::judge_grant(const Call& call) {
  PooledVector<const LockKey*> keys = keys_.of_client(call.client, call.began);
  if (const auto head = keys_.present().find(ProcessId()); head != keys_.present().end() && !head->second->owner)
    return;
  hearing_.has_stale_grant = hearing_.has_stale_grant || keys_.backed_until(call.client, call.began) <= hearing_.now;
  const auto is_nested = [&call](const Call& other) { return other.client == call.client && other.id != call.id; };
  const std::size_t needed =
      contract_.quorum() +
      (std::any_of(calls_.begin(), calls_.end(), is_nested) ? 0 : static_cast<std::size_t>(contract_.replicas));
  const auto late =
      std::find_if(keys.begin(), keys.end(), [](const LockKey* key) { return key->deleted_by < key->created_by; });
  const LockKey* deleted_late = late == keys.end() ? nullptr : *late;
  std::erase_if(keys, [](const LockKey* key) { return key->deleted_by != no_fact; });
  const std::string_view client = hearing_.name_of(call.client);
  if (call.is_stated && is_valid(call))
    std::erase_if(keys, [&](const LockKey* key) { return is_outdated(*key, call); });
  if (keys.size() >= needed) return judge_validity(call, std::move(keys), "granted");
  for (const auto& [node, key] : keys_.present()) hearing_.cite(key->written);
  if (deleted_late != nullptr)
    return hearing_.blame(
        Obligation::ownership, deleted_late->deleted_by,
        fmt::format("an earlier request of {} deleted the key with which it was granted the lock at {}", client,
                    hearing_.cite_present()));
  std::string lack = contract_.key == Contract::Key::head_of_queue ? "although it had not been the oldest in the queue"
                     : keys.empty()
                         ? "without its key on any server"
                         : fmt::format("with its key on too few servers: {} instead of {}", keys.size(), needed);
  if (const auto head = keys_.present().find(ProcessId());
      head != keys_.present().end() && head->second->owner != call.client)
    lack += fmt::format("; the oldest key was {}'s", hearing_.name_of(head->second->owner));
  hearing_.blame(Obligation::grant, last_request(call),
                 fmt::format("{} was granted the lock at {} {}", client, hearing_.cite_present(), lack));
}

void LockJudge::judge_renewal(const Call& call, const Call& before) {
  PooledVector<const LockKey*> keys = keys_.of_client(call.client, call.began);
  const auto anew =
      std::partition(keys.begin(), keys.end(), [&](const LockKey* key) { return key->created_by < before.claimed; });
  const std::string_view client = hearing_.name_of(call.client);
  if (anew - keys.begin() < static_cast<std::ptrdiff_t>(contract_.quorum()) && keys.size() >= contract_.quorum())
    return hearing_.blame(Obligation::renewal, (*anew)->created_by,
                          fmt::format("{} counted a renewal at {}, although its key had been gone and was created anew",
                                      client, hearing_.cite_present()));
  const auto is_renewed = [&](const LockKey* key) {
    return key->written > before.claimed ||
           key->horizon.at(static_cast<std::size_t>(call.clock)) > call.until - contract_.grace;
  };
  if (!call.is_stated && call.until != Duration::max() &&
      static_cast<std::size_t>(std::count_if(keys.begin(), keys.end(), is_renewed)) < contract_.quorum())
    return hearing_.blame(Obligation::validity, last_request(call),
                          fmt::format("{} counted a renewal at {}, although {} had renewed its key", client,
                                      hearing_.cite_present(), contract_.voters > 1 ? "no majority" : "no server"));
  judge_validity(call, std::move(keys), "renewed");
}

void LockJudge::judge_validity(const Call& call, PooledVector<const LockKey*> keys, std::string_view verb) {
  // After a fault of servers or links, a lease on etcd may have been renewed by a member that did not have its key yet.
  if (contract_.key == Contract::Key::head_of_queue &&
      (!call.is_stated || keys.empty() || !conditions_.has_only_paused_clients()))
    return;
  // The key's life may be counted on either clock; a later step of the wall clock is judged when it comes.
  const auto left_of = [&](const LockKey* key) {
    Duration left = Duration::min();
    for (const ClockKind clock : {ClockKind::monotonic, call.clock})
      left = std::max(left, key->horizon.at(static_cast<std::size_t>(clock)) - hearing_.read(call.client, clock));
    return left;
  };
  std::sort(keys.begin(), keys.end(), [&](const LockKey* a, const LockKey* b) { return left_of(a) > left_of(b); });
  const LockKey* key = keys.size() < contract_.quorum() ? nullptr : keys[contract_.quorum() - 1];
  const std::string_view client = hearing_.name_of(call.client);
  const Duration claimed = call.until - hearing_.read(call.client, call.clock);
  if (!call.is_stated) {
    if (key != nullptr && key->life != Duration::max() && call.until == Duration::max() && !contract_.may_be_endless)
      hearing_.blame(
          Obligation::validity, key->written_by,
          fmt::format("{}'s lease is valid for ever, although its key expires; it was {}", client, cite_claim(call)));
    if (key != nullptr && key->life < contract_.ttl / 100)
      hearing_.blame(Obligation::validity, key->written_by,
                     fmt::format("{}'s key lives {}, although the TTL is {}", client, words_of(key->life),
                                 words_of(contract_.ttl)));
    return;
  }
  const Duration left = key == nullptr ? 0s : std::max<Duration>(left_of(key), 0s);
  if (claimed - key_resolution <= left) return;
  if (key != nullptr) hearing_.cite(key->written);
  const bool is_leftover = key != nullptr && !key->is_copy && key->written < call.began;
  const bool is_written =
      key != nullptr && left > 0s && verb == "granted" && key->written > record_of(call).started.fact;
  std::size_t request = is_written ? key->written_by : last_request(call);
  if (!contract_.is_on_redis && verb != "granted") request = call.claimed_after;
  // The verdict ignores a fault that ended the key early, but the sentence must not.
  const bool is_gone = key != nullptr && contract_.voters == 1 && keys_.end_of(*key) <= hearing_.now;
  const Duration gap = is_gone ? claimed + (hearing_.now - keys_.end_of(*key)) : claimed - left;
  const std::string_view failure = verb == "granted" ? "" : failure_of_renewal(call.claimed_after);
  hearing_.blame(Obligation::validity, request,
                 fmt::format("{}'s lease, {} at {}, ends {} after its key{}{}", client, verb, hearing_.cite_present(),
                             words_of(gap), contract_.voters > 1 ? "s on a majority" : "",
                             is_leftover ? ", which an earlier acquire had left" : failure));
}

void LockJudge::judge_order(const Call& call) {
  if (!contract_.fair || contract_.permits > 1) return;
  const bool is_disturbed =
      !conditions_.is_faultless() &&
      (conditions_.has_fault_in_force() || hearing_.reaches(conditions_.calm_since(), busy_since_) ||
       hearing_.reaches(conditions_.wrong_clock_until(), busy_since_));
  for (const Call& other : calls_)
    if (other.state == Call::State::waiting && other.began_at + contract_.grace < call.arrived &&
        (other.others_max == 0 || call.others_max == 0) && !hearing_.excuses(Excuse::lost_place, is_disturbed))
      return hearing_.blame(
          Obligation::fairness, last_request(call),
          fmt::format("{} was granted the lock at {}, although {} had waited {} longer, since {}",
                      hearing_.name_of(call.client), hearing_.cite_present(), hearing_.name_of(other.client),
                      words_of(call.arrived - other.began_at), hearing_.cite(other.began)));
}

void LockJudge::judge_failed_renewal(Call& call, const Fact& fact) {
  if (call.is_lost) return;
  const bool is_gone = follows_key() && keys_.backed_until(call.client, call.began) <= fact.at;
  const std::string_view client = hearing_.name_of(call.client);
  if (conditions_.is_faultless() && is_valid(call) && !is_gone && hearing_.last_doubt[call.client.value] < call.claimed)
    hearing_.blame(
        Obligation::renewal, last_request(call),
        fmt::format("{}'s renewal failed at {}, although the lock was still its own", client, hearing_.cite_present()));
  const std::size_t request = last_request(call);
  if (fact.outcome != Outcome::no && is_gone && contract_.is_on_redis && contract_.loss_signal && request != no_fact &&
      request > call.claimed && hearing_.last_doubt[call.client.value] < call.claimed &&
      conditions_.calm_since() < hearing_.run.trace.facts()[request].at && !conditions_.has_fault_in_force() &&
      keys_.backed_until(call.client, call.began) < hearing_.run.trace.facts()[request].at &&
      is_watching(hearing_.scenario, client))
    hearing_.blame(Obligation::renewal, request,
                   fmt::format("{}'s renewal was refused at {}, but its outcome was reported as unknown", client,
                               hearing_.cite_present()));
  call.is_lost = fact.outcome == Outcome::no || is_gone || !is_valid(call);
}

void LockJudge::finish(const Call& call, const Fact& fact) {
  const ProcessId client = call.client;
  const bool is_refused = fact.kind == FactKind::refused;
  Done done{.began = call.began,
            .fact = hearing_.index,
            .request = last_request(call),
            .began_at = call.began_at,
            .arrived = call.arrived,
            .at = fact.at,
            .was_refused = is_refused,
            .is_in_doubt = hearing_.last_doubt[client.value] > call.began};
  for (const auto& [asker, node] : hearing_.awaited)
    if (asker == client) done.awaited.insert(node);
  if (is_refused && call.is_uncontended && fact.at > call.since &&
      (contract_.voters > 1 || conditions_.is_faultless()) && !(done.is_in_doubt && conditions_.is_faultless()) &&
      contract_.is_on_redis)
    hearing_.blame(Obligation::availability, done.request,
                   fmt::format("{} was refused at {}, although {} and nobody else was waiting",
                               hearing_.name_of(client), hearing_.cite_present(), cite_room_for(call)));
  if (is_refused && (done.is_in_doubt || conditions_.calm_since() > call.began_at)) with_late_requests_.insert(client);
  if (is_refused) refused_ = fact.at;
  if (!is_refused) changed_ = fact.at;
  std::erase_if(calls_, [&fact](const Call& other) { return other.id == fact.acquisition; });
  if (std::none_of(calls_.begin(), calls_.end(), [client](const Call& other) { return other.client == client; }))
    done_[client] = std::move(done);
}

void LockJudge::on_key(const Fact& fact, std::size_t request) {
  using Kind = LockKeys::Change::Kind;
  const LockKeys::Change change = keys_.apply(fact, hearing_.index, request);
  if (!change.actor || change.kind == Kind::none || !follows_key()) return;
  SIM_ASSERT(change.key != nullptr, "a change has its key");
  const LockKey& key = *change.key;
  const std::string_view actor = hearing_.name_of(change.actor);
  const auto where = [&] { return key.node ? fmt::format(" on {}", hearing_.name_of(key.node)) : ""; };
  if (key.owner && key.owner != change.actor) {
    const PooledVector<const LockKey*> own = keys_.of_client(change.actor, 0);
    const bool has_same_token =
        contract_.is_on_redis && change.kind != Kind::replaced &&
        std::any_of(own.begin(), own.end(), [&](const LockKey* one) { return one->token == key.token; });
    hearing_.cite(key.created);
    if (has_same_token) hearing_.cite(key.created_by);
    return hearing_.blame(Obligation::ownership, request,
                          fmt::format("{} {} {}'s key{} at {}{}", actor,
                                      change.kind == Kind::deleted    ? "deleted"
                                      : change.kind == Kind::replaced ? "overwrote"
                                                                      : "renewed",
                                      hearing_.name_of(key.owner), where(), hearing_.cite_present(),
                                      has_same_token ? "; both had written the same value" : ""));
  }
  if (change.kind == Kind::deleted) return judge_own_deletion(key, request);
  if (contract_.key == Contract::Key::head_of_queue && key.token == 0)
    hearing_.blame(Obligation::expiry, request,
                   fmt::format("{}'s key has no lease at {}", actor, hearing_.cite_present()));
  if (contract_.voters > 1 && keys_.backed_until(change.actor, hearing_.index - 1) > fact.at)
    for (Call& call : calls_)
      if (call.client == change.actor) call.had_quorum = fact.at;
  const auto done = done_.find(change.actor);
  if (change.lasts_longer && done != done_.end() && request != no_fact &&
      hearing_.run.trace.facts()[request].at > done->second.at + contract_.grace)
    hearing_.blame(
        Obligation::release, request,
        fmt::format("{} renewed its key{} at {}, after its {} at {}", actor, where(), hearing_.cite_present(),
                    done->second.was_refused ? "refusal" : "release", hearing_.cite(done->second.fact)));
}

void LockJudge::judge_own_deletion(const LockKey& key, std::size_t request) {
  if (!hearing_.run.trace.has_exact_times()) return;  // a server's events and a client's may have changed places
  for (const Call& call : calls_) {
    if (call.client != key.owner || !is_valid(call) || key.created_by > call.claimed) continue;
    const PooledVector<const LockKey*> keys = keys_.of_client(call.client, call.began);
    // An abandoned attempt may write its key late, and rightly deletes it.
    const auto backs_claim = [&](const LockKey* one) { return one->created < call.claimed && one->token == key.token; };
    if (!backs_claim(&key) && std::none_of(keys.begin(), keys.end(), backs_claim)) continue;
    const auto is_kept = [](const LockKey* one) { return one->deleted_by == no_fact && !one->is_copy; };
    if (static_cast<std::size_t>(std::count_if(keys.begin(), keys.end(), is_kept)) >= contract_.quorum()) return;
    // A library may delete the key, and tell the program in the same instant.
    const Acquisition& hold = *hearing_.run.history.find(call.id);
    if (std::min(hold.lost.at, hold.belief_ended.at) <= hearing_.now + 1us && request > call.claimed) return;
    hearing_.cite(call.claimed);
    return hearing_.blame(
        Obligation::ownership, request,
        fmt::format("{} deleted its own key at {}, while it held the lock{}", hearing_.name_of(key.owner),
                    hearing_.cite_present(), request < call.claimed ? ", by an earlier request" : ""));
  }
}

void LockJudge::on_fault(const Fact& fact) {
  measure_free_wait();
  for (Call& call : calls_)
    if (fact.kind != FactKind::message_lost && fact.kind != FactKind::message_sent) call.is_uncontended = false;
  if (fact.kind == FactKind::memory_lost) keys_.lose_all_on(fact.process, hearing_.index, fact.at);
  if (fact.kind == FactKind::crashed) {
    if (std::erase_if(calls_, [&fact](const Call& call) { return call.client == fact.process; }) > 0)
      changed_ = fact.at;
    done_.erase(fact.process);
    users_since_.erase(fact.process);
  }
  if (fact.kind != FactKind::wall_clock_set || contract_.key != Contract::Key::on_each_node) return;
  for (const Call& call : calls_) {
    if (call.client != fact.process || call.clock != ClockKind::wall || !call.is_stated || !is_valid(call)) continue;
    const Duration back = hearing_.read(call.client, ClockKind::wall) - Duration(fact.value);
    if (back > contract_.ttl / 10 + contract_.grace)
      hearing_.blame(
          Obligation::validity, no_fact,
          fmt::format("{}'s lease is counted on the wall clock, whose step at {} made it {} longer, but not its key",
                      hearing_.name_of(call.client), hearing_.cite_present(), words_of(back)));
  }
}

}  // namespace lockstep::analysis
