#include "lab/analysis/cause/cause_index.hpp"

#include <set>

#include "sim/services/list/words.hpp"

namespace lockstep::exports {
namespace {

CauseIndex::Events events_within(CauseIndex::Events all, TimeSpan window) {
  const auto begin =
      std::partition_point(all.begin(), all.end(), [&](const Fact* one) { return one->at < window.begin; });
  return {begin, std::partition_point(begin, all.end(), [&](const Fact* one) { return one->at <= window.end; })};
}

}  // namespace

CauseIndex::CauseIndex(const Trace& of, const Story& told)
    : trace(of),
      story(told),
      by_kind_(fact_kinds_max),
      by_sender_(of.processes().size() + 1),
      holders_(of.resource_count() + 1),
      keys_(of.resource_count() + 1),
      requests_(of.processes().size() + 1) {
  for (const Fact& fact : trace.facts()) {
    by_kind_[static_cast<std::size_t>(fact.kind)].push_back(&fact);
    if (fact.kind == FactKind::message_sent) {
      by_sender_[fact.process.value].push_back(&fact);
      is_replicated_ = is_replicated_ || (has_role(fact.process, Role::node) && has_role(fact.peer, Role::node));
    } else if (words_of(fact.kind).hinders != Hindrance::none) {
      hindrances_.push_back(&fact);
    }
  }
  for (const Condition& one : story.conditions) conditions_.add(one.span, one);
  for (const Exchange& request : story.exchanges) requests_[request.client.value].add(request.life, request);
  for (const ProcessInfo& process : trace.processes()) node_count_ += process.role == Role::node ? 1 : 0;
  index_faults();
  index_holds();
  index_keys();
}

void CauseIndex::index_holds() {
  for (const Hold& one : story.holds) {
    holds_.emplace_hint(holds_.end(), one.acquisition, &one);
    attempts_[{one.client, one.resource}].push_back(&one);
  }
  for (const Fact* grant : events(FactKind::granted, {TrueTime(), story.end})) {
    const Hold* one = hold(grant->acquisition);
    if (one == nullptr || !one->granted) continue;
    grants_[{one->client, one->resource}].push_back(one);
    holders_[one->resource.value].add(one->belief(), *one);
  }
}

void CauseIndex::index_keys() {
  std::map<std::pair<Resource, std::uint64_t>, ProcessId> by_token;
  for (const Hold& one : story.holds)
    if (one.granted) by_token.try_emplace({one.resource, one.token}, one.client);
  for (const KeyLease& key : story.keys) {
    ProcessId& owner = by_token[{key.resource, key.token}];
    if (has_role(key.owner, Role::client))
      owner = key.owner;
    else if (const Hold* wanted = hold(trace.facts()[key.fact].acquisition))
      owner = wanted->client;
    owners_.push_back(owner);
    keys_[key.resource.value].add(key.life, key);
  }
}

CauseIndex::Events CauseIndex::events(FactKind kind, TimeSpan window) const {
  return events_within(by_kind_[static_cast<std::size_t>(kind)], window);
}

CauseIndex::Events CauseIndex::sent_by(ProcessId client, TimeSpan window) const {
  return events_within(by_sender_[client.value], window);
}

CauseIndex::Events CauseIndex::hindrances(TimeSpan window) const { return events_within(hindrances_, window); }

const Hold* CauseIndex::hold(AcquisitionId acquisition) const {
  const auto found = holds_.find(acquisition);
  return found == holds_.end() ? nullptr : found->second;
}

const Hold* CauseIndex::last_attempt(ProcessId client, Resource lock, TrueTime at) const {
  const auto all = attempts_.find({client, lock});
  if (all == attempts_.end()) return nullptr;
  const auto later =
      std::partition_point(all->second.begin(), all->second.end(), [at](const Hold* one) { return one->asked <= at; });
  return later == all->second.begin() ? nullptr : *std::prev(later);
}

const Hold* CauseIndex::last_grant(ProcessId client, Resource lock, TrueTime at) const {
  const auto all = grants_.find({client, lock});
  if (all == grants_.end()) return nullptr;
  const auto later = std::partition_point(all->second.begin(), all->second.end(),
                                          [at](const Hold* one) { return *one->granted <= at; });
  return later == all->second.begin() ? nullptr : *std::prev(later);
}

const Hold* CauseIndex::served_by(ProcessId client, ProcessId node, Resource key, TrueTime at) const {
  for (const FactKind kind : {FactKind::key_deleted, FactKind::key_retimed, FactKind::key_set})
    for (const Fact* change : events(kind, {at, at}))
      if (const Hold* served = hold(change->acquisition);
          served != nullptr && served->client == client && change->process == node && change->resource == key)
        return served;
  return nullptr;
}

std::vector<const KeyLease*> CauseIndex::keys_of(const Hold& hold, TrueTime at) const {
  std::vector<const KeyLease*> own = keys(hold.resource, {hold.asked, at});
  std::erase_if(own, [&](const KeyLease* key) { return owner_of(*key) != hold.client; });
  // Keys of failed attempts have other tokens. Some locks do not store the token that they report.
  if (std::any_of(own.begin(), own.end(), [&](const KeyLease* key) { return key->token == hold.token; }))
    std::erase_if(own, [&](const KeyLease* key) { return key->token != hold.token; });
  else if (hold.granted)  // then by time: it was gone before the grant, and written for an earlier attempt
    std::erase_if(own, [&](const KeyLease* key) {
      if (key->life.end >= *hold.granted) return false;
      if (key->life.begin < hold.asked) return true;
      if (key->ended_by != hold.client && (key->end != KeyLease::End::expired || node_count() == 1)) return false;
      const std::vector<const Exchange*> later = requests(hold.client, {key->life.end, *hold.granted});
      return std::any_of(later.begin(), later.end(), [&](const Exchange* one) {
        return one->server == key->node && one->life.begin > key->life.end && one->life.begin < *hold.granted &&
               words_of(trip_of(*one).operation).use == Use::locking;
      });
    });
  // So is the key of its previous hold, if the release that removed it had returned before it asked again.
  std::erase_if(own, [&](const KeyLease* key) {
    return key->life.begin < hold.asked && key->ended_by == hold.client && key->life.end <= hold.asked;
  });
  std::vector<const KeyLease*> latest;
  for (const KeyLease* key : own) {
    std::erase_if(latest, [key](const KeyLease* earlier) { return earlier->node == key->node; });
    latest.push_back(key);
  }
  return latest;
}

TrueTime CauseIndex::taken_at(const Hold& hold) const {
  const std::vector<const KeyLease*> own = keys_of(hold, *hold.granted);
  return own.empty() ? *hold.granted : std::max(hold.asked, own.front()->life.begin);
}

const Condition* CauseIndex::condition(ProcessId process, Condition::Trouble kind, TimeSpan window) const {
  const Condition* found = nullptr;
  for (const Condition* one : conditions(window))
    if (one->process == process && one->kind == kind) found = one;
  return found;
}

bool CauseIndex::has_session(const Hold& hold) const {
  const auto is_users_request = [](const Fact* request) { return words_of(request->operation).has_payload; };
  const Events sent = sent_by(hold.client, hold.wait(story.end));
  return trace.facts()[hold.grant_fact].value == never_ends && std::none_of(sent.begin(), sent.end(), is_users_request);
}

bool CauseIndex::idled_out(ProcessId client, TrueTime at) const {
  const std::span<const Fact> facts = trace.facts();
  auto fact = std::partition_point(facts.begin(), facts.end(), [at](const Fact& one) { return one.at < at; });
  for (; fact != facts.end() && fact->at == at; ++fact)
    if (const auto ends = words_of(fact->kind).ends_idle_session;
        ends != nullptr && fact->peer == client && ends(*fact))
      return true;
  return false;
}

bool CauseIndex::is_answered(const Exchange& request) const {
  if (request.end != Exchange::End::answered || !request.reply) return false;
  const Trip& reply = story.trips[*request.reply];
  return !reply.ignored && reply.outcome != Outcome::unknown && trace.facts()[reply.sent_fact].extra == 0;
}

std::int64_t CauseIndex::nodes_asked(const Hold& hold) const {
  std::set<ProcessId> nodes;
  for (const Fact* request : sent_by(hold.client, hold.wait(story.end)))
    if (request->acquisition == hold.acquisition && request->extra != 0) nodes.insert(request->peer);
  return std::ssize(nodes);
}

}  // namespace lockstep::exports
