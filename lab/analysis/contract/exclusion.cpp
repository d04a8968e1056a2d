// More valid leases than a lock admits, and the request that made room for the last of them.
#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "lab/analysis/contract/lock_judge.hpp"
#include "sim/services/list/words.hpp"

namespace lockstep::analysis {
namespace {

/// The last request of a script's acquire that a server has accepted since this claim, from a line which the run's
/// first successful acquire did not need.
std::size_t clean_up_since(const Hearing& hearing, std::size_t claim) {
  const Trace& trace = hearing.run.trace;
  const History& history = hearing.run.history;
  const AcquisitionId first = history.acquisitions()[history.beliefs().front().acquisition].id;
  std::set<int> usual = {0};
  std::map<MessageId, std::size_t> sent;
  std::size_t last = no_fact;
  const auto line_of = [&trace](std::size_t request) { return trace.payload(trace.facts()[request].value).lua_line; };
  for (const auto& [message, request] : hearing.requests) {
    const Fact& fact = trace.facts()[request];
    const Acquisition* by = history.find(fact.acquisition);
    if (by == nullptr || by->wait_ended.fact < request || !words_of(fact.operation).has_payload || fact.value == 0)
      continue;
    if (by->id == first) usual.insert(line_of(request));
    sent[message] = request;
  }
  for (const Fact& fact : trace.facts().first(hearing.index).subspan(claim))
    if (fact.kind == FactKind::command_executed && fact.outcome != Outcome::no && sent.contains(fact.message) &&
        !usual.contains(line_of(sent[fact.message])))
      last = sent[fact.message];
  return last;
}

/// Of a key, under any name, that a request for the lock has written.
std::size_t expiry_since(const Hearing& hearing, std::size_t since) {
  const std::span<const Fact> facts = hearing.run.trace.facts();
  std::set<Resource> keys = {hearing.lock};
  for (std::size_t i = 0; i < hearing.index; ++i) {
    if (!keys.contains(facts[i].resource)) {
      const std::size_t request = facts[i].kind == FactKind::key_set && i < since ? hearing.command_behind(i) : no_fact;
      if (request != no_fact && facts[request].resource == hearing.lock) keys.insert(facts[i].resource);
    } else if (i > since && facts[i].kind == FactKind::key_expired) {
      return i;
    }
  }
  return no_fact;
}

}  // namespace

void LockJudge::judge_exclusion(const Call& call) {
  const auto is_recent = [this](const Call& one) { return hearing_.now - one.since < contract_.ttl - contract_.grace; };
  const auto is_certain = [&](const Call& one) {
    return one.is_stated || conditions_.has_only_crashed_clients() ||
           (one.is_sure && is_recent(one) && hearing_.read(one.client, one.clock) + contract_.grace < one.until);
  };
  bool needs_certainty = false;
  // Of a lease without a stated validity, a key on Redis tells better.
  const auto counts = [&](const Call& one) {
    return is_valid(one) && (!needs_certainty || is_certain(one)) &&
           (one.is_stated || (contract_.key != Contract::Key::on_each_node && (contract_.renews || is_recent(one))));
  };
  PooledVector<const Call*> others;  // one for each client
  const auto has_too_many = [&] {
    others.clear();
    if (!counts(call)) return false;
    for (const Call& other : calls_)
      if (other.client != call.client && counts(other) &&
          std::none_of(others.begin(), others.end(), [&](const Call* one) { return one->client == other.client; }))
        others.push_back(&other);
    return std::ssize(others) > call.others_max ||
           std::any_of(others.begin(), others.end(), [](const Call* one) { return one->others_max == 0; });
  };
  if (!has_too_many() || hearing_.excuses_by_clock(busy_since_) || excuses_by_lost_data(busy_since_)) return;
  needs_certainty = !hearing_.denied[static_cast<std::size_t>(Excuse::unnoticed_expiry)];
  if (hearing_.excuses(Excuse::unnoticed_expiry, !has_too_many())) return;
  SIM_ASSERT(!others.empty(), "a lock admits at least one holder");
  const Call* const earlier = others.back();
  std::size_t full_since = 0, first_claim = no_fact;
  for (const Call* other : others) {
    full_since = std::max(full_since, record_of(*other).granted.fact);
    first_claim = std::min(first_claim, other->claimed);
  }
  const bool is_renewed = hearing_.run.trace.facts()[earlier->claimed].kind == FactKind::extended;
  const std::string holders = others.size() > 1
                                  ? fmt::format("{} others", others.size())
                                  : fmt::format("{}, by its {} at {}", hearing_.name_of(earlier->client),
                                                is_renewed ? "renewal" : "grant", hearing_.cite(earlier->claimed));
  for (const Call& other : calls_)
    if (counts(other)) hearing_.cite(other.claimed);
  std::string what = fmt::format("{} had a valid lease at {}, and so had {}", hearing_.name_of(call.client),
                                 hearing_.cite_present(), holders);
  if (others.size() == 1 && std::max(call.others_max, earlier->others_max) == INT64_MAX)
    what += fmt::format("; only {} was a reader", hearing_.name_of((call.others_max == 0 ? *earlier : call).client));
  if (others.size() > 1 && call.others_max == 0 && earlier->others_max == INT64_MAX)
    what += fmt::format("; {} was a writer", hearing_.name_of(call.client));
  // If the newcomer has the key, the other's claim is the wrong one. A renewal makes nobody a newcomer.
  const bool renews = hearing_.run.trace.facts()[call.claimed].kind == FactKind::extended;
  const std::size_t request = (renews ? call : *earlier).claimed_after;
  if (renews || (is_renewed && others.size() == 1)) what += failure_of_renewal(request);
  if (follows_key()) return hearing_.blame(Obligation::exclusion, request, std::move(what));
  std::map<std::size_t, ProcessId> victims;  // by deletion
  for (const Call& other : calls_)
    if (const std::size_t deletion = counts(other) ? foreign_deletion_of(other) : no_fact; deletion != no_fact)
      victims[deletion] = other.client;
  if (!victims.empty()) {
    const auto [deletion, victim] = *victims.rbegin();
    const Fact& fact = hearing_.run.trace.facts()[deletion];
    what += fmt::format("; {} deleted {}'s key on {} at {}", hearing_.name_of(fact.peer), hearing_.name_of(victim),
                        hearing_.name_of(fact.process), hearing_.cite(deletion));
    return hearing_.blame(Obligation::exclusion, hearing_.command_behind(deletion), std::move(what));
  }
  const std::size_t expiry = contract_.is_on_redis ? expiry_since(hearing_, first_claim) : no_fact;
  if (expiry != no_fact) {
    const Trace& trace = hearing_.run.trace;
    const Fact& end = trace.facts()[expiry];
    hearing_.cite(expiry);
    what +=
        fmt::format("; the key \"{}\" had expired on {}", trace.key_name(end.resource), hearing_.name_of(end.process));
    std::size_t timed = expiry - 1;
    while (timed > 0 &&
           (trace.facts()[timed].process != end.process || trace.facts()[timed].resource != end.resource ||
            (trace.facts()[timed].kind != FactKind::key_set && trace.facts()[timed].kind != FactKind::key_retimed)))
      --timed;
    if (const ProcessId setter = trace.facts()[timed].peer;
        setter != earlier->client && hearing_.command_behind(timed) != no_fact) {
      what += fmt::format(", by the TTL that {} had set at {}", hearing_.name_of(setter), hearing_.cite(timed));
      return hearing_.blame(Obligation::exclusion, hearing_.command_behind(timed), std::move(what));
    }
  }
  // While those holders left no room, a release had none to make.
  const std::size_t release = release_since(full_since);
  if (release != no_fact)
    what += fmt::format("; {}'s release, sent at {}, was executed in between",
                        hearing_.name_of(hearing_.run.trace.facts()[release].process), hearing_.cite(release));
  // A release that has made room may have made too much.
  if (release == no_fact) hearing_.cite(release_since(first_claim));
  hearing_.cite(clean_up_since(hearing_, first_claim));
  hearing_.cite(last_request(call));
  hearing_.blame(Obligation::exclusion, release != no_fact ? release : last_request(call), std::move(what));
}

/// Of a key on Redis, under any name, whose value is the call's owner token.
std::size_t LockJudge::foreign_deletion_of(const Call& call) const {
  const Trace& trace = hearing_.run.trace;
  for (std::size_t i = call.claimed; i < hearing_.index && contract_.is_on_redis; ++i)
    if (const Fact& fact = trace.facts()[i]; fact.kind == FactKind::key_deleted &&
                                             fact.token == record_of(call).owner.value && fact.peer &&
                                             fact.peer != call.client && trace.role_of(fact.peer) == Role::client)
      return i;
  return no_fact;
}

/// Of the requests of releases that a server has executed since this fact, the last that deleted a key, or else the
/// last that was not refused.
std::size_t LockJudge::release_since(std::size_t fact) const {
  const std::span<const Fact> facts = hearing_.run.trace.facts();
  std::map<MessageId, bool> has_deleted;
  std::size_t last = no_fact;
  for (std::size_t i = hearing_.index; i > 0; --i) {
    const bool deletes = facts[i - 1].kind == FactKind::key_deleted;
    if (i > fact && facts[i].kind == FactKind::command_executed && (deletes || facts[i].outcome != Outcome::no))
      has_deleted[facts[i].message] = deletes;
    if (facts[i].kind != FactKind::message_sent || facts[i].resource != hearing_.lock ||
        !has_deleted.contains(facts[i].message))
      continue;
    const Acquisition* const by = hearing_.run.history.find(facts[i].acquisition);
    if (by == nullptr || by->client != facts[i].process || by->phase_after(i) != Phase::releasing) continue;
    if (has_deleted[facts[i].message]) return i;
    if (last == no_fact) last = i;
  }
  return last;
}

}  // namespace lockstep::analysis
