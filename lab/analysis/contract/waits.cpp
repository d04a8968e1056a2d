// The obligations that the passing of time breaks: something that a lock has to do has not happened.
#include <fmt/format.h>

#include <algorithm>

#include "algorithms/user/user_locks.hpp"
#include "lab/analysis/contract/lock_judge.hpp"
#include "sim/check/words.hpp"
#include "sim/services/list/words.hpp"

namespace lockstep::analysis {
namespace {

/// The request that the client sent last, unless it has heard from a server since.
std::size_t open_request_of(const Hearing& hearing, ProcessId client, std::size_t since) {
  const std::span<const Fact> facts = hearing.run.trace.facts();
  for (std::size_t i = hearing.index; i-- > since;) {
    if (facts[i].process != client) continue;
    if (facts[i].kind == FactKind::message_sent) return i;
    if (facts[i].kind == FactKind::message_delivered || facts[i].kind == FactKind::request_timed_out) break;
  }
  return no_fact;
}

/// The first request for the lock since this fact that got no result, and so may have left a key.
std::size_t unanswered_write_of(const Hearing& hearing, ProcessId client, std::size_t since) {
  const std::span<const Fact> facts = hearing.run.trace.facts().first(hearing.index);
  std::set<MessageId> answered;
  for (const Fact& fact : facts.subspan(since)) {
    if (fact.process != client) continue;
    if (fact.kind == FactKind::message_delivered && fact.outcome != Outcome::unknown) answered.insert(fact.message);
    if (fact.kind == FactKind::message_ignored) answered.erase(fact.message);
  }
  for (const auto& [message, request] : hearing.requests)
    if (request > since && request < hearing.last_doubt[client.value] && facts[request].process == client &&
        words_of(facts[request].operation).use == Use::locking && !answered.contains(message))
      return request;
  return no_fact;
}

/// The owner's next request that does not ask for the lock.
std::size_t clean_up_after(const Hearing& hearing, const LockKey& key) {
  for (const auto& [message, request] : hearing.requests)
    if (const Fact& fact = hearing.run.trace.facts()[request];
        request > key.created && fact.process == key.owner && words_of(fact.operation).use != Use::locking)
      return request;
  return no_fact;
}

}  // namespace

void LockJudge::let_time_pass() {
  if (hearing_.now - judged_ < contract_.grace / 10) return;  // a crowd of waiters is not walked at each of its events
  judged_ = hearing_.now;
  if (follows_key())
    for (const auto& [node, key] : keys_.present()) judge_leftover(*key);
  for (const Call& call : calls_) call.state == Call::State::held ? judge_holder(call) : judge_waiter(call);
}

bool LockJudge::has_room_for(const Call& call) const {
  std::int64_t holders = 0;
  bool has_waiting_writer = false;
  // A holder that has lost the lock need not get it again by a nested acquire.
  const auto is_kept = [this](const Call& outer) { return is_valid(outer) && !conditions_.has_lost_data(); };
  for (const Call& other : calls_) {
    if (other.id == call.id) continue;
    has_waiting_writer = has_waiting_writer || (other.state == Call::State::waiting && other.others_max == 0);
    if (other.state != Call::State::held ||
        (other.client == call.client && contract_.reentrant && contract_.is_exclusive() && is_kept(other)))
      continue;
    if (other.others_max == 0 || ++holders > call.others_max) return false;
  }
  return holders == 0 || !has_waiting_writer;
}

const LockKey* LockJudge::blocking_key(const Call& call) const {
  for (const auto& [node, key] : keys_.present())
    if (follows_key() && key->owner && key->owner != call.client && keys_.end_of(*key) > hearing_.now) return key;
  return nullptr;
}

bool LockJudge::has_live_key() const {
  const auto is_live = [this](const auto& one) { return keys_.end_of(*one.second) > hearing_.now; };
  return std::any_of(keys_.present().begin(), keys_.present().end(), is_live);
}

bool LockJudge::outlasts(const LockKey& key, TrueTime due) const {
  return due < hearing_.now && keys_.end_of(key) > due + contract_.ttl / 20;
}

/// Of the oldest waiter. A writer that gives up may make room for a reader.
void LockJudge::measure_free_wait() {
  if (!conditions_.is_faultless()) return;
  const auto call =
      std::find_if(calls_.begin(), calls_.end(), [](auto& one) { return one.state == Call::State::waiting; });
  if (call == calls_.end()) return;
  const Duration wait =
      hearing_.now - std::max({call->since, changed_, contract_.shared ? refused_.value_or(changed_) : changed_});
  if (wait > hearing_.longest_free_wait && has_room_for(*call)) hearing_.longest_free_wait = wait;
}

/// Needs: has_room_for().
std::string LockJudge::cite_room_for(const Call& call) {
  hearing_.cite(record_of(call).started.fact);
  // If a fault is needed, it is rarely for a release that it has not touched.
  if (const std::size_t release = hearing_.last(FactKind::released);
      release != no_fact && (conditions_.has_only_paused_clients() ||
                             hearing_.last_doubt[hearing_.run.trace.facts()[release].process.value] > 0))
    hearing_.cite(release);
  const auto holds = [](const Call& other) { return other.state == Call::State::held; };
  const bool is_free = follows_key() && !has_live_key();
  // Those who shared the lock may have left during the wait.
  if (std::none_of(calls_.begin(), calls_.end(), holds) && (call.others_max == 0 || changed_ <= call.since))
    return is_free ? "the lock was free" : "no client held the lock";
  return contract_.is_exclusive()       ? "it held the reentrant lock"
         : call.others_max == INT64_MAX ? "no writer held the lock"
                                        : "a permit was free";
}

void LockJudge::judge_holder(const Call& call) {
  const bool is_endless = call.until == Duration::max();
  if (!(contract_.renews || is_endless) || call.is_lost || (!contract_.is_on_redis && !call.is_stated)) return;
  if (!follows_key() && !call.is_stated) return;
  const TrueTime claim_ends = conditions_.clock(call.client, call.clock).first_at(call.until);
  const TrueTime lapse =
      contract_.key == Contract::Key::on_each_node ? keys_.backed_until(call.client, call.began) : claim_ends;
  if (lapse >= hearing_.now || lapse < call.since - contract_.patience) return;
  const std::string_view client = hearing_.name_of(call.client);
  const auto request = [&] {
    return contract_.is_on_redis ? last_request(call) : last_sent_by(call.client, call.began);
  };
  if (contract_.renews && conditions_.is_faultless()) {
    // The release of another lock may have stopped the watchdog.
    for (const Acquisition& other : hearing_.run.history.acquisitions())
      if (other.client == call.client && other.released && other.released.fact > call.claimed &&
          other.released.fact < hearing_.index && other.released.at < lapse)
        hearing_.cite(other.released.fact);
    return hearing_.blame(Obligation::renewal, request(),
                          fmt::format("{}'s lease, {}, expired, although the lock renews", client, cite_claim(call)));
  }
  Overdue wait{std::max(lapse, call.since), contract_.ttl};
  if (hearing_.breach || !contract_.loss_signal || hearing_.now - wait.since <= wait.limit) return;
  // A lease that has no end leaves its holder nothing but the signal, so that must also come in a partition.
  if (is_endless && !conditions_.wrong_clock_until()
          ? hearing_.postpones(Excuse::fault, wait, conditions_.running_since(call.client))
          : hearing_.postpones_until_calm(wait))
    return;
  hearing_.blame(Obligation::renewal, request(),
                 fmt::format("{} lost its lease, {}, and had not been told {} after the loss", client, cite_claim(call),
                             words_of(wait.since + wait.limit - lapse)));
  if (hearing_.breach) hearing_.breach->lacks_loss_signal = true;
}

void LockJudge::judge_waiter(const Call& call) {
  const bool waits = call.state == Call::State::waiting;
  const Duration prompt = std::max<Duration>(contract_.ttl / 2, 4s) + contract_.grace;
  const bool is_slow = waits && call.is_uncontended && conditions_.is_faultless() && hearing_.now - call.since > prompt;
  const TrueTime since = waits ? std::max(call.since, changed_) : call.since;
  if (!is_slow && hearing_.now - since <= contract_.patience) return;
  const std::string_view client = hearing_.name_of(call.client);
  if (is_slow)
    return hearing_.blame(
        Obligation::availability, last_request(call),
        fmt::format("{} asked at {} and was not granted the lock within {}, although {}", client,
                    hearing_.cite(record_of(call).started.fact), words_of(prompt), cite_room_for(call)));
  if ((waits && !has_room_for(call)) || excuses_wait(call, {since, contract_.patience})) return;
  const std::size_t open = open_request_of(hearing_, call.client, call.began);
  const char* reach = conditions_.has_fault_in_force() ? "a majority could be reached" : "no fault was in force";
  if (!waits)
    return hearing_.blame(
        Obligation::availability, last_request(call) > record_of(call).release_started.fact ? last_request(call) : open,
        fmt::format("{}'s release, begun at {}, had not returned after {} in which {}", client,
                    hearing_.cite(record_of(call).release_started.fact), words_of(contract_.patience), reach));
  std::string what = fmt::format("{} asked at {}, and waited for over {} in which {} and {}", client,
                                 hearing_.cite(record_of(call).started.fact), words_of(contract_.patience),
                                 cite_room_for(call), reach);
  const LockKey* const key = blocking_key(call);
  const auto done = key == nullptr ? done_.end() : done_.find(key->owner);
  if (done == done_.end()) {
    if (const auto head = keys_.present().find(ProcessId());
        follows_key() && head != keys_.present().end() && head->second->owner == call.client)
      what += "; the oldest key was its own";
    if (!contract_.is_on_redis) hearing_.cite(unanswered_write_of(hearing_, call.client, call.began));
    if (const std::size_t grant = hearing_.last(FactKind::granted); grant != no_fact && !follows_key())
      if (const Acquisition* const last = hearing_.run.history.find(hearing_.run.trace.facts()[grant].acquisition);
          last->crashed && last->crashed.fact < hearing_.index && !last->release_started) {
        hearing_.cite(grant);
        what += fmt::format("; its last holder, {}, had crashed at {}", hearing_.name_of(last->client),
                            hearing_.cite(last->crashed.fact));
      }
    // A script's wait for a published message names no lock.
    const bool hangs = open != no_fact && contract_.is_on_redis &&
                       lua_source_of(hearing_.scenario.algorithm) != nullptr &&
                       hearing_.now - hearing_.run.trace.facts()[open].at > contract_.ttl;
    return hearing_.blame(Obligation::availability, hangs ? open : last_request(call), std::move(what));
  }
  hearing_.cite(key->created);
  const bool was_cancelled = hearing_.run.trace.facts()[done->second.fact - 1].kind == FactKind::cancelled;
  what += fmt::format("; {} had a key, although its {} had {} at {}", hearing_.name_of(key->owner),
                      !done->second.was_refused ? "release"
                      : was_cancelled           ? "acquire"
                                                : "refused acquire",
                      was_cancelled ? "been cancelled" : "returned", hearing_.cite(done->second.fact));
  hearing_.blame(Obligation::availability, key->created_by, std::move(what));
}

void LockJudge::judge_leftover(const LockKey& key) {
  const auto found = done_.find(key.owner);
  if (found == done_.end() || key.is_copy || contract_.may_linger) return;
  const Done& done = found->second;
  if (!outlasts(key, done.at + contract_.grace) || excuses_leftover(key, done)) return;
  hearing_.cite(key.created);
  hearing_.cite(key.created_by);
  const PooledVector<const LockKey*> own = keys_.of_client(key.owner, done.began);
  // A lock may also write another value to each node.
  const auto is_of_later_attempt = [&](const LockKey* one) {
    const auto is_alike = [one](const LockKey* other) { return other->token == one->token; };
    return one->created > key.created && one->token != key.token && std::count_if(own.begin(), own.end(), is_alike) > 1;
  };
  if (contract_.voters > 1 && std::any_of(own.begin(), own.end(), is_of_later_attempt)) {
    hearing_.cite(clean_up_after(hearing_, key));
    return hearing_.blame(
        Obligation::release, key.created_by,
        fmt::format("a failed attempt of {} wrote a key on {} at {}, which was still there after its {} at {}",
                    hearing_.name_of(key.owner), hearing_.name_of(key.node), hearing_.cite(key.created),
                    done.was_refused ? "refusal" : "release", hearing_.cite(done.fact)));
  }
  // In a queue, the key of an earlier acquire shows only when it has reached the head.
  const Acquisition* const creator = hearing_.run.history.find(hearing_.run.trace.facts()[key.created].acquisition);
  const bool is_earlier = !contract_.is_on_redis && creator != nullptr && creator->client == key.owner &&
                          creator->wait_ended.fact < done.fact &&
                          hearing_.run.trace.facts()[creator->wait_ended.fact].kind == FactKind::refused;
  const bool was_refused = done.was_refused || is_earlier;
  hearing_.cite(done.request);
  hearing_.blame(Obligation::release, was_refused && key.created_by != no_fact ? key.created_by : done.request,
                 fmt::format("{}'s {} at {} leaves its key{}", hearing_.name_of(key.owner),
                             was_refused ? "refused acquire" : "release",
                             hearing_.cite(is_earlier ? creator->wait_ended.fact : done.fact),
                             key.node ? fmt::format(" on {}", hearing_.name_of(key.node)) : ""));
}

}  // namespace lockstep::analysis
