#include "lab/report/stage/effect.hpp"

#include <algorithm>
#include <cstdlib>

#include "sim/services/list/words.hpp"
#include "sim/trace/store_operations.hpp"

namespace lockstep::stage {
namespace {

using exports::Exchange;
using exports::Trip;

class EffectFinder {
 public:
  EffectFinder(const Scope& scope, const Exchange& exchange)
      : scope_(scope),
        told_(picture::told(scope.recording)),
        story_(told_.story),
        facts_(told_.facts()),
        exchange_(exchange),
        request_(story_.trips[exchange.trip]),
        name_(name_of_request(scope, request_)) {}

  Effect find() const {
    using enum Effect::Kind;
    if (!exchange_.executed && !exchange_.reply) {
      if (!request_.arrivals.empty()) return {unanswered, request_.sent_fact};
      const TrueTime at = message_of(request_, "").arrives;
      return {lost, scope_.is_scripted() || at == request_.sent ? request_.sent_fact : scope_.recording.fact_at(at)};
    }
    const std::size_t last = exchange_.reply ? story_.trips[*exchange_.reply].sent_fact
                                             : first_fact_at(facts_, *exchange_.executed + Duration(1)) - 1;
    if (told_.trace.role_of(exchange_.server) == Role::store ||
        (!scope_.is_scripted() && is_access(request_.operation)))
      if (std::optional<Effect> access = access_in(last)) return *access;
    Effect effect = changes_up_to(last);
    if (effect.changes.empty()) return without_change(last);
    if (exchange_.reply) effect.value = facts_[last].extra;
    if (scope_.is_scripted()) effect.fact = last;
    return effect;
  }

 private:
  /// The owner of the key that the server has just before the fact: of the request's lock, or else of any.
  std::optional<ProcessId> owner_before(std::size_t fact) const {
    const bool is_any = !told_.is_lock(request_.resource);
    if (!scope_.is_scripted()) {
      for (const auto& key : scope_.log.after(exchange_.server, fact, facts_[fact].at).keys)
        if (key.index && (is_any || key.name == request_.resource)) return key.owner;
      return std::nullopt;
    }
    auto key =
        std::partition_point(story_.keys.begin(), story_.keys.end(), [fact](auto& one) { return one.fact < fact; });
    while (key != story_.keys.begin())
      if (--key; key->node == exchange_.server && (is_any || key->resource == request_.resource))
        return key->life.end > facts_[fact].at || key->end == exports::KeyLease::End::alive ? std::optional(key->owner)
                                                                                            : std::nullopt;
    return std::nullopt;
  }

  std::optional<RecordChange> change_in(std::size_t index) const {
    using enum RecordChange::Kind;
    const Fact& fact = facts_[index];
    const auto other = [&] {
      const ProcessId owner = scope_.owner_in(index);
      return owner == exchange_.client ? ProcessId() : owner;
    };
    if (fact.kind == FactKind::key_deleted && !scope_.is_scripted() &&
        scope_.log.service().expiry == RecordExpiry::kept) {
      const picture::ProcessState after = scope_.log.after(fact.process, index, fact.at);
      for (const auto& row : after.keys)  // released by a clock that is ahead
        if (row.name == fact.resource && row.ttl)
          return {{renews, other(), fact.resource, as_told(after.left_of(*row.ttl, fact.at))}};
    }
    if (fact.kind == FactKind::key_deleted) return {{deletes, other(), fact.resource}};
    std::optional<Duration> ttl;
    if (fact.value != no_deadline)
      ttl = as_told(Duration(fact.value) - story_.clocks.read(fact.process, ClockKind::wall, fact.at));
    if (fact.kind == FactKind::key_retimed)
      return ttl ? std::optional(RecordChange{renews, other(), fact.resource, ttl}) : std::nullopt;
    if (fact.extra != 0) return {{overwrites, scope_.owner_in(index, true), fact.resource}};
    if (!scope_.is_scripted() && scope_.log.service().expiry == RecordExpiry::kept) {
      const picture::ProcessState before = scope_.log.after(fact.process, index - 1, fact.at);
      for (const auto& row : before.keys)  // expired by the client's clock alone
        if (row.name == fact.resource && row.ttl && before.left_of(*row.ttl, fact.at) > 0ns &&
            row.owner != exchange_.client)
          return {{overwrites, row.owner, fact.resource}};
    }
    const auto kept = scope_.log.after(fact.process, scope_.recording.fact_at(fact.at), fact.at).keys;
    return {{creates,
             {},
             fact.resource,
             ttl,
             !scope_.is_scripted() &&
                 std::none_of(kept.begin(), kept.end(), [&](auto& key) { return key.name == fact.resource; })}};
  }

  /// Whether the client has sent another request about the same lock before this change of its key.
  bool has_later_request(const Fact& change) const {
    const Exchange* const end = story_.exchanges.data() + story_.exchanges.size();
    for (const Exchange* next = &exchange_ + 1; next != end && next->life.begin < change.at; ++next)
      if (next->client == exchange_.client &&
          (next->life.begin > exchange_.life.begin || (!request_.resource && !scope_.is_scripted())) &&
          story_.trips[next->trip].resource == change.resource)
        return true;
    return false;
  }

  /// Whether another request of the client is pending during this change, and is answered long before `replied`.
  bool has_prompter_request(const Fact& change, TrueTime replied) const {
    const std::vector<Exchange>& all = story_.exchanges;
    auto other =
        std::partition_point(all.begin(), all.end(), [&](auto& one) { return one.life.begin < change.at - 200ms; });
    for (; other != all.end() && other->life.begin < change.at; ++other)
      if (const std::optional<std::size_t> reply = other->reply; other->client == exchange_.client && reply &&
                                                                 story_.trips[*reply].sent >= change.at &&
                                                                 story_.trips[*reply].sent + 200ms < replied)
        return true;
    return false;
  }

  /// Whose record is just before the client's last in the server's queue. None: the queue is too long to tell.
  ProcessId predecessor_after(std::size_t fact, ProcessId first) const {
    if (scope_.is_scripted()) return first;
    for (const Detail* const of : scope_.log.after(exchange_.server, fact, facts_[fact].at).queues) {
      if (of->queue.front().client != first || (told_.is_lock(request_.resource) && of->lock != request_.resource))
        continue;
      for (std::size_t i = of->queue.size(); i-- > 1;)
        if (of->queue[i].client == exchange_.client) return of->queue[i - 1].client;
    }
    return {};
  }

  /// The server to which a follower passes on the request that it takes up at this instant, if any.
  ProcessId forwarded_to(TrueTime at) const {
    for (std::size_t i = first_fact_at(facts_, at); i < facts_.size() && facts_[i].at == at; ++i)
      if (const Fact& fact = facts_[i]; fact.kind == FactKind::message_sent && fact.process == exchange_.server &&
                                        fact.peer && told_.trace.role_of(fact.peer) == Role::node)
        return fact.peer;
    return {};
  }

  Effect changes_up_to(std::size_t last) const {
    Effect effect{Effect::Kind::changes};
    // With Raft it is not executed on arrival, and by the leader, whichever server was asked.
    const TrueTime begin = exchange_.executed.value_or(std::max(request_.sent, facts_[last].at - 500ms));
    const bool is_replicated = scope_.log.service().expiry == RecordExpiry::by_leader && !scope_.is_scripted();
    const ProcessId leader = forwarded_to(begin);
    for (std::size_t i = first_fact_at(facts_, begin); i <= last; ++i) {
      const Fact& fact = facts_[i];
      if (fact.kind < FactKind::key_set || fact.kind > FactKind::key_deleted || !told_.is_lock(fact.resource)) continue;
      if (!is_replicated && exchange_.executed && fact.process != exchange_.server && fact.process != leader) continue;
      if (!scope_.is_scripted() &&
          (effect.changes.empty() ? !is_replicated && fact.process != exchange_.server
                                  : fact.process != facts_[effect.fact].process || fact.at != facts_[effect.fact].at))
        continue;
      if (fact.kind == FactKind::key_set && effect.begins_with(RecordChange::Kind::deletes) && fact.peer &&
          fact.peer != exchange_.client && told_.trace.role_of(fact.peer) == Role::client &&
          (scope_.is_scripted() || !scope_.log.is_shared(fact.resource)))
        effect.changes.push_back({RecordChange::Kind::hands_over, fact.peer, fact.resource});
      // A watch or a ping is answered while other requests change the key.
      if (fact.peer != exchange_.client ||
          (name_.words.empty() &&
           (fact.kind == FactKind::key_set || fact.at - request_.sent > 200ms || has_later_request(fact))))
        continue;
      if (is_replicated && name_.words.empty() && has_prompter_request(fact, facts_[last].at)) continue;
      if (is_replicated && fact.kind == FactKind::key_set && words_of(request_.operation).use != Use::locking) continue;
      if (const std::optional<RecordChange> change = change_in(i)) {
        effect.changes.push_back(*change);
        effect.fact = i;
      }
    }
    return effect;
  }

  Effect without_change(std::size_t fact) const {
    using enum Effect::Kind;
    const Fact& reply = facts_[fact];
    const bool is_yes = reply.outcome == Outcome::yes;
    if (!exchange_.reply) return {unanswered, fact};
    if (reply.extra != 0) return {error, fact, reply.extra};
    if (name_.verb == "INCR" && !words_of(request_.operation).has_payload) return {draws, fact, reply.value};
    if (name_.verb == "INCR") {
      const std::string number = told_.trace.payload(reply.value).text();  // "(integer) 1"
      return {draws, fact, std::strtoll(number.c_str() + (number.rfind(' ') + 1), nullptr, 10)};
    }
    if (name_.verb == "WAIT") return {is_yes ? confirmed : unconfirmed, fact};
    const std::optional<ProcessId> found = owner_before(fact);
    if (name_.verb == "GET") return {.kind = finds, .fact = fact, .found = found};
    const Acquisition* const served = scope_.recording.run.history.find(request_.acquisition);
    // Holders of a shared lock need not wait, and a pool lends one session to several clients.
    const bool can_queue = scope_.is_scripted() || (served != nullptr && served->others_max == 0 &&
                                                    !scope_.log.after(exchange_.server, fact, reply.at).queues.empty());
    if (found && found != exchange_.client && words_of(request_.operation).use == Use::locking && !name_.is_script &&
        (can_queue || !is_yes))
      return {
          .kind = is_yes ? queues : refused, .fact = fact, .found = is_yes ? predecessor_after(fact, *found) : *found};
    if (!is_yes || name_.is_script) return {.kind = no_change, .fact = fact, .found = found};
    return {answered, fact};
  }

  bool has_seen_higher(const exports::StoreAccess& rejected) const {
    return std::any_of(story_.accesses.data(), &rejected, [&](const exports::StoreAccess& one) {
      return one.accepted && one.store == rejected.store && one.fencing_token > rejected.fencing_token;
    });
  }

  std::optional<Effect> access_in(std::size_t fact) const {
    using enum Effect::Kind;
    const auto first = std::partition_point(story_.accesses.begin(), story_.accesses.end(),
                                            [this](const auto& one) { return one.at < exchange_.life.begin; });
    for (const exports::StoreAccess& access : std::span(first, story_.accesses.end())) {
      if (access.client != exchange_.client || facts_[access.fact].message != exchange_.message) continue;
      if (!access.is_write) return {{reads, fact, access.value}};
      if (access.accepted && access.operation == store::op::raise_fence)
        return {{fences, fact, 0, access.fencing_token}};
      // What a transaction writes takes effect with its commit.
      if (access.accepted) return {{writes, std::max(fact, access.fact), access.value, access.fencing_token}};
      if (exchange_.reply && facts_[fact].extra != 0) break;
      if (store::op::tested.has(access.operation))
        return {{access.operation == store::op::write_if ? outdated_version : sold_out, fact}};
      return has_seen_higher(access) ? Effect{lower_token, fact} : Effect{used_token, fact, 0, access.fencing_token};
    }
    return std::nullopt;
  }

  const Scope& scope_;
  const picture::Told told_;
  const exports::Story& story_;
  std::span<const Fact> facts_;
  const Exchange& exchange_;
  const Trip& request_;
  const RequestName name_;
};

}  // namespace

picture::Tone Effect::tone() const {
  using picture::Tone;
  if (kind <= Kind::error) return Tone::world;
  if (is_rejection()) return Tone::good;
  return kind == Kind::unconfirmed || (!changes.empty() && changes.front().other) ? Tone::turn : Tone::plain;
}

std::vector<std::int64_t> Effect::traits(const Scope& scope) const {
  const bool has_error = kind == Kind::error || kind == Kind::changes;
  std::vector<std::int64_t> all = {static_cast<std::int64_t>(kind), has_error && scope.is_scripted() ? 0 : value,
                                   static_cast<std::int64_t>(token), found ? std::int64_t{found->value} : -1};
  for (const RecordChange& change : changes)
    all.insert(all.end(), {static_cast<std::int64_t>(change.kind), change.other.value,
                           scope.is_scripted() ? 0 : change.lock.value, change.ttl.value_or(Duration::max()).count()});
  return all;
}

RequestName name_of_request(const Scope& scope, const Trip& request) {
  for (const PurposeWords& purpose : scope.log.service().purposes)
    if (purpose.operation == request.operation) return {std::string(purpose.name)};
  const OperationWords& row = words_of(request.operation);
  const std::string typed =
      row.has_payload ? scope.recording.narrator.request(scope.recording.fact(request.sent_fact)) + ' ' : "";
  const std::string verb = row.has_payload ? typed.substr(0, typed.find(' ')) : std::string(row.name);
  if (row.also == "EVAL" || verb.starts_with("EVAL")) return {"script", verb, true};
  if (verb.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ ") != std::string::npos)
    return {row.use == Use::locking ? "lock request" : ""};
  RequestName name{verb, verb};
  for (const std::string option : {" NX", " PX"})
    if (verb.starts_with("SET") && typed.find(option + ' ') != std::string::npos) name.words += option;
  return name;
}

Effect effect_of(const Scope& scope, const Exchange& exchange) { return EffectFinder(scope, exchange).find(); }

}  // namespace lockstep::stage
