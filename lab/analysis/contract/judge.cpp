// Walks a trace, and gives each fact to the judge of the lock that it concerns.
#include "lab/analysis/contract/judge.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "algorithms/user/user_locks.hpp"
#include "lab/analysis/contract/lock_judge.hpp"
#include "lab/scenario/run_stop.hpp"
#include "sim/check/client_crash.hpp"
#include "sim/check/words.hpp"
#include "sim/services/list/services.hpp"
#include "sim/services/list/words.hpp"

namespace lockstep::analysis {
namespace {

bool is_about_key(FactKind kind) {
  return (kind >= FactKind::key_set && kind <= FactKind::key_expired) || kind == FactKind::key_evicted ||
         kind == FactKind::key_lost;
}

class RunJudge {
 public:
  RunJudge(const Contract& contract, const Scenario& scenario, const Run& run, ObligationSet waived,
           ExcuseSet denied = {})
      : hearing_{contract, scenario, run, waived, Conditions(contract, scenario, run), denied}, trace_(run.trace) {
    hearing_.last_request.assign(trace_.processes().size() + 1, no_fact);
    hearing_.last_doubt.assign(trace_.processes().size() + 1, 0);
    hearing_.requests.reserve(64);
    find_keys();
    for (const Violation& one : run.violations)
      if (one.check == Check::token_order || is_client_crash(one.check) ||
          (one.check == Check::foreign_release && contract.shared && contract.is_on_redis))
        violations_.emplace(one.fact, &one);
  }

  Judgement judge(std::vector<TrueTime> brief_times = {}) {
    hearing_.brief_times = std::move(brief_times);
    const std::span<const Fact> facts = trace_.facts();
    for (std::size_t& i = hearing_.index; i < facts.size() && !hearing_.breach; ++i) {
      RunStop::throw_if_wanted_at(i);
      hearing_.now = facts[i].at;
      take(facts[i]);
      for (; !violations_.empty() && violations_.begin()->first <= i; violations_.erase(violations_.begin()))
        judge_violation(*violations_.begin()->second);
    }
    return {std::move(hearing_.breach), hearing_.used, hearing_.longest_free_wait};
  }

 private:
  /// A run finds a lock's key among those that were written, and may take another for it if that never was.
  void find_keys() {
    const Contract& contract = hearing_.contract;
    if (contract.key == Contract::Key::none) return;
    const std::size_t at = contract.key_name.find(contract.lock_name);
    const bool has_own_name = contract.key_name == contract.lock_name;
    PooledMap<std::string_view, Resource> resources;
    for (std::uint32_t i = 1; i <= trace_.resource_count() && !has_own_name; ++i)
      resources.emplace(trace_.name_of(Resource(i)), Resource(i));
    lock_of_key_.resize(trace_.resource_count() + 1);
    for (std::uint32_t i = 1; i <= trace_.resource_count(); ++i) {
      const Resource lock(i);
      if (!hearing_.run.history.is_lock(lock)) continue;
      const Resource taken = trace_.key_of(lock);  // which has changed places with the lock
      Resource key = has_own_name ? lock : taken;
      if (!has_own_name && (at != std::string::npos || trace_.name_of(lock) == contract.lock_name)) {
        std::string name = contract.key_name;
        if (at != std::string::npos) name.replace(at, contract.lock_name.size(), trace_.name_of(lock));
        const auto found = resources.find(name);
        key = found != resources.end()                     ? found->second
              : trace_.name_of(lock) == contract.lock_name ? Resource()
                                                           : taken;
      }
      if (key) lock_of_key_[(key == taken ? lock : key == lock ? taken : key).value] = lock;
    }
  }

  LockJudge& judge_of(Resource lock) {
    hearing_.lock = lock;
    return locks_.try_emplace(lock, hearing_).first->second;
  }

  template <class Visit>
  void for_each_lock(Visit visit) {
    for (auto& [lock, judge] : locks_) {
      hearing_.lock = lock;
      visit(judge);
    }
  }

  /// A partition has an event for each link, and all but its first are no news to a lock.
  bool continues_link_fault(const Fact& fact) const {
    if (fact.kind != FactKind::link_cut && fact.kind != FactKind::link_healed && fact.kind != FactKind::link_changed)
      return false;
    const Fact* const before = hearing_.index > 0 ? &trace_.facts()[hearing_.index - 1] : nullptr;
    return before != nullptr && before->kind == fact.kind && before->at == fact.at;
  }

  void take(const Fact& fact) {
    // Without requests, only time shows that the command of a write has ended.
    if (!trace_.observed().requests && fact.at - written_at_ > trace_.precision()) judge_expiry();
    Conditions& conditions = hearing_.conditions;
    if (conditions.is_changed_by(fact) || fact.kind == FactKind::ended) {
      if (!continues_link_fault(fact)) {
        for_each_lock([](LockJudge& judge) { judge.let_time_pass(); });
        for_each_lock([&fact](LockJudge& judge) { judge.on_fault(fact); });
      }
      if (fact.kind == FactKind::message_sent) note_doubt(fact.peer, fact.process);
      if (fact.kind == FactKind::cancelled) hearing_.last_doubt[fact.process.value] = hearing_.index;
      conditions.apply(fact);
    }
    if (fact.kind == FactKind::message_delivered && !hearing_.awaited.empty())
      hearing_.awaited.erase({fact.process, fact.peer});
    if (fact.kind == FactKind::message_sent) {
      note_request(fact);
    } else if (fact.kind == FactKind::request_timed_out || fact.kind == FactKind::connection_failed ||
               (fact.kind == FactKind::message_delivered && fact.outcome == Outcome::unknown)) {
      note_doubt(fact.process, fact.peer);
    } else if (fact.kind == FactKind::command_executed) {
      judge_expiry();
    } else if (is_about_key(fact.kind)) {
      take_key(fact);
    } else if (fact.kind >= FactKind::acquire_started && fact.kind <= FactKind::released) {
      LockJudge& judge = judge_of(fact.resource);
      judge.let_time_pass();
      judge.on_call(fact);
    }
  }

  /// A quorum lock has to do without the nodes that are down.
  void note_doubt(ProcessId client, ProcessId node) {
    if (hearing_.contract.voters == 1 || !hearing_.conditions.is_impaired(node))
      hearing_.last_doubt[client.value] = hearing_.index;
  }

  void note_request(const Fact& fact) {
    if (trace_.role_of(fact.process) != Role::client || trace_.role_of(fact.peer) != Role::node) return;
    hearing_.requests.emplace_back(fact.message, hearing_.index);
    if (fact.operation == revoke_ && revoke_ != no_operation)
      hearing_.last_request[fact.process.value] = revokes_[{fact.process, fact.token}] = hearing_.index;
    if (!fact.resource || is_routine(fact.operation)) return;
    hearing_.last_request[fact.process.value] = hearing_.index;
    // A library that returns at a majority may finish with the rest in a thread, unless its process ends first.
    if (hearing_.contract.voters > 1 && hearing_.scenario.algorithm.name == command_algorithm)
      hearing_.awaited.emplace(fact.process, fact.peer);
    if (hearing_.contract.is_on_redis) return;
    if (words_of(fact.operation).use == Use::locking) last_write_[fact.acquisition] = hearing_.index;
    if (words_of(fact.operation).use == Use::locking && words_of(fact.operation).has_payload &&
        !is_releasing(fact.acquisition) && !trace_.payload(fact.value).guessed_key().empty())
      last_put_[fact.acquisition] = hearing_.index;
    if (is_releasing(fact.acquisition)) last_release_[fact.process] = hearing_.index;
  }

  bool is_releasing(AcquisitionId id) const {
    const Acquisition* one = hearing_.run.history.find(id);
    return one != nullptr && one->release_started && one->release_started.fact < hearing_.index;
  }

  /// A Redis command follows the changes that it made. Other services do not say which request it was.
  std::size_t request_behind(const Fact& change, ProcessId actor) const {
    if (!actor) return no_fact;
    if (hearing_.contract.is_on_redis)
      if (const std::size_t request = hearing_.command_behind(hearing_.index);
          request != no_fact && trace_.facts()[request].process == actor)
        return request;
    if (const auto revoke = revokes_.find({actor, change.token});
        revoke != revokes_.end() && change.kind == FactKind::key_deleted)
      return revoke->second;
    const Acquisition* by = hearing_.run.history.find(change.acquisition);
    if (!hearing_.contract.is_on_redis && (by == nullptr || by->resource != change.resource))
      return no_fact;  // a session's end
    if (!hearing_.contract.is_on_redis && change.kind == FactKind::key_deleted && by->granted &&
        !is_releasing(by->id) && last_release_.contains(actor))
      return last_release_.at(actor);  // a late request of an earlier acquire
    if (const auto put = last_put_.find(change.acquisition); put != last_put_.end() && change.kind == FactKind::key_set)
      return put->second;
    const auto write = last_write_.find(change.acquisition);
    return hearing_.contract.is_on_redis || write == last_write_.end() ? hearing_.last_request[actor.value]
                                                                       : write->second;
  }

  void take_key(const Fact& fact) {
    const Resource lock = fact.resource.value < lock_of_key_.size() ? lock_of_key_[fact.resource.value] : Resource();
    constexpr std::int64_t counter_max = 1'000'000;  // other values are hashes
    const bool lowers = fact.kind == FactKind::key_set
                            ? fact.extra < counter_max && std::cmp_less(fact.token, fact.extra)
                            : fact.kind == FactKind::key_deleted && fact.token > 0 && fact.token < counter_max;
    if (!lock && lowers && hearing_.contract.is_on_redis) lowered_counter_ = request_behind(fact, fact.peer);
    if (!lock) return;
    LockJudge& judge = judge_of(lock);
    judge.let_time_pass();
    judge.on_key(fact, request_behind(fact, judge.keys().actor_of(fact)));
    written_.emplace_back(lock, fact.process);
    written_at_ = fact.at;
  }

  /// A script or a transaction is one step, so its keys are judged after it.
  void judge_expiry() {
    constexpr std::int64_t ttls_max = 400;  // renewals may add up, but a thousand is the wrong unit
    for (const auto& [lock, node] : written_) {
      const LockKeys& keys = judge_of(lock).keys();
      const auto found = keys.present().find(node);
      if (found == keys.present().end()) continue;
      const LockKey& key = *found->second;
      if (key.is_copy || hearing_.contract.needs_no_ttl || key.life / ttls_max <= hearing_.contract.ttl) continue;
      hearing_.blame(Obligation::expiry, key.written_by,
                     fmt::format("{}'s key on {} {} at {}", hearing_.name_of(key.owner), hearing_.name_of(node),
                                 key.life == Duration::max()
                                     ? "has no TTL"
                                     : fmt::format("gets a TTL of {} instead of {}",
                                                   words_of(std::chrono::ceil<std::chrono::milliseconds>(key.life)),
                                                   words_of(hearing_.contract.ttl)),
                                 hearing_.cite(key.written)));
    }
    written_.clear();
  }

  /// With a wrong clock, a lock cannot know that its key was gone when it drew the token.
  void judge_token_order(const Violation& violation) {
    const bool is_stale = hearing_.has_stale_grant || hearing_.contract.key == Contract::Key::none;
    const bool is_added = hearing_.scenario.algorithm.fencing && !hearing_.contract.states_validity;  // by the scenario
    if (!hearing_.contract.is_exclusive() || (is_stale && is_added)) return;
    const History& history = hearing_.run.history;
    const Acquisition& later = *history.find(trace_.facts()[violation.fact].acquisition);
    const Acquisition* earlier = &later;
    for (const Acquisition& one : history.acquisitions())
      if (&one != &later && one.granted && one.client == violation.clients.back() && one.resource == later.resource &&
          one.fencing >= later.fencing && (earlier == &later || one.counts_from < earlier->counts_from))
        earlier = &one;
    const TrueTime began = std::min(earlier->started, later.started).at;
    if (judge_of(later.resource).excuses_by_lost_data(began) || (is_stale && hearing_.excuses_by_clock(began))) return;
    std::string what =
        fmt::format("{} was granted {} at {} with fencing token {}, which is not larger than token {} of {}'s {}",
                    hearing_.name_of(later.client), quoted(trace_, later.resource), hearing_.cite(later.granted.fact),
                    later.fencing.value, earlier->fencing.value, hearing_.name_of(earlier->client),
                    earlier->granted < later.granted ? "grant at " + hearing_.cite(earlier->granted.fact)
                                                     : "earlier grant, whose acquire had not yet returned");
    const std::size_t drawn = hearing_.last_request[violation.clients.front().value];
    hearing_.cite(drawn);
    if (lowered_counter_ != no_fact)
      what += "; a request sent at " + hearing_.cite(lowered_counter_) + " had lowered or deleted a counter";
    hearing_.blame(Obligation::fencing, lowered_counter_ != no_fact ? lowered_counter_ : drawn, std::move(what));
  }

  /// The keys of a read-write lock are not followed, but a writer's is its own. One that has expired may be removed.
  void judge_writers_key(const Violation& violation) {
    const Fact& fact = trace_.facts()[violation.fact];
    hearing_.lock = violation.resource;
    const std::size_t written = hearing_.last(FactKind::key_set, fact.process);
    if (fact.kind != FactKind::key_deleted || !hearing_.conditions.is_faultless() || written == no_fact ||
        fact.at - trace_.facts()[written].at > hearing_.contract.ttl / 2)
      return;
    const Acquisition* writer = hearing_.run.history.find(trace_.facts()[written].acquisition);
    if (writer == nullptr || !writer->granted || writer->belief_ended.fact < violation.fact) return;
    hearing_.blame(Obligation::ownership, hearing_.command_behind(violation.fact),
                   fmt::format("{} deleted {}'s key on {} at {}", hearing_.name_of(fact.peer),
                               hearing_.name_of(violation.clients.back()), hearing_.name_of(fact.process),
                               hearing_.cite(violation.fact)));
  }

  void judge_violation(const Violation& violation) {
    hearing_.lock = Resource();
    if (violation.check == Check::foreign_release) return judge_writers_key(violation);
    if (violation.check == Check::token_order) return judge_token_order(violation);
    SIM_ASSERT(is_client_crash(violation.check), "no other check is an obligation");
    hearing_.cite(violation.fact);
    hearing_.blame(Obligation::no_crash, no_fact, violation.text.substr(0, violation.text.find_last_not_of('.') + 1));
  }

  Hearing hearing_;
  const Trace& trace_;
  const Operation revoke_ = service_of(hearing_.scenario).words->revoke;
  PooledVector<Resource> lock_of_key_;
  PooledMap<Resource, LockJudge> locks_;
  PooledMap<AcquisitionId, std::size_t> last_write_, last_put_;
  PooledMap<std::pair<ProcessId, std::uint64_t>, std::size_t> revokes_;  // by client and lease
  PooledMap<ProcessId, std::size_t> last_release_;
  PooledVector<std::pair<Resource, ProcessId>> written_;  // by the present command
  std::size_t lowered_counter_ = no_fact;                 // a request
  TrueTime written_at_{};
  std::multimap<std::size_t, const Violation*> violations_;
};

}  // namespace

std::size_t Hearing::last(FactKind kind, ProcessId client) const {
  for (std::size_t i = index + 1; i-- > 0;)
    if (const Fact& fact = run.trace.facts()[i];
        fact.kind == kind && (!client || fact.process == client) && (!lock || fact.resource == lock))
      return i;
  return no_fact;
}

std::size_t Hearing::command_behind(std::size_t change) const {
  const std::span<const Fact> rest = run.trace.facts().subspan(change);
  for (const Fact& later : rest) {
    if (later.at > rest.front().at) break;
    if (later.kind != FactKind::command_executed || later.process != rest.front().process) continue;
    const auto found = std::lower_bound(requests.begin(), requests.end(), std::pair(later.message, std::size_t{0}));
    return found != requests.end() && found->first == later.message ? found->second : no_fact;
  }
  return no_fact;
}

std::size_t Hearing::last_request_about_lock(ProcessId client) const {
  const std::size_t newest = last_request[client.value];
  if (newest == no_fact || !run.trace.facts()[newest].resource || run.trace.facts()[newest].resource == lock ||
      scenario.algorithm.name == command_algorithm)
    return newest;
  const std::size_t own = last(FactKind::message_sent, client);
  return own == no_fact ? newest : own;
}

std::optional<Breach> first_breach(const Contract& contract, const Scenario& scenario, const Run& run,
                                   ObligationSet waived) {
  return judgement_of(contract, scenario, run, waived).breach;
}

Judgement judgement_of(const Contract& contract, const Scenario& scenario, const Run& run, ObligationSet waived,
                       ExcuseSet denied) {
  return contract.applies ? RunJudge(contract, scenario, run, waived, denied).judge() : Judgement();
}

std::string describe_briefly(const Breach& breach, const Contract& contract, const Scenario& scenario, const Run& run) {
  std::vector<TrueTime> times;
  for (const std::size_t fact : breach.evidence)
    if (fact < run.trace.facts().size()) times.push_back(run.trace.facts()[fact].at);
  const ObligationSet others = ~ObligationSet().set(static_cast<std::size_t>(breach.obligation));
  const std::optional<Breach> again = RunJudge(contract, scenario, run, others).judge(std::move(times)).breach;
  return again && again->fact == breach.fact ? again->what : breach.what;
}

}  // namespace lockstep::analysis
