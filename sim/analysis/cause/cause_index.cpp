#include "sim/analysis/cause/cause_index.hpp"

#include "sim/service/list/words.hpp"

namespace lockstep::exports {
namespace {

CauseIndex::Events events_within(CauseIndex::Events all, TimeSpan window) {
  const auto begin =
      std::partition_point(all.begin(), all.end(), [&](const Fact* one) { return one->at < window.begin; });
  return {begin, std::partition_point(begin, all.end(), [&](const Fact* one) { return one->at <= window.end; })};
}

/// Adds up faults within a window, and keeps the longest as evidence.
class DisturbanceSum {
 public:
  explicit DisturbanceSum(TimeSpan window) : window_(window) {}

  void add(TimeSpan span, Evidence evidence) {
    const Duration overlap = std::min(span.end, window_.end) - std::max(span.begin, window_.begin);
    if (overlap <= Duration(0)) return;
    Evidence& kept = sum_.evidence;
    if (kept.pattern == evidence.pattern && TimeSpan{kept.at, kept.until} == span) {
      kept.group.insert(kept.group.end(), evidence.group.begin(), evidence.group.end());
      return;
    }
    sum_.overlap += overlap;
    if (overlap <= longest_) return;
    longest_ = overlap;
    kept = std::move(evidence);
    kept.at = span.begin;
    kept.until = span.end;
  }
  Disturbance take() { return std::move(sum_); }

 private:
  TimeSpan window_;
  Duration longest_{0};
  Disturbance sum_;
};

std::string_view server_pattern(Condition::Trouble kind) {
  switch (kind) {
    case Condition::Trouble::crashed:
      return "{group} {was} down from {at} to {until}";
    case Condition::Trouble::occupied:
      return "{group} {was} blocked by a slow command from {at} to {until}";
    case Condition::Trouble::slowed:
      return "{group} {was} slow from {at} to {until}";
    default:
      return "{group} {was} paused from {at} to {until}";
  }
}

}  // namespace

CauseIndex::CauseIndex(const Trace& of, const Story& told)
    : trace(of),
      story(told),
      by_kind_(fact_kinds_max),
      by_sender_(of.processes().size() + 1),
      holders_(of.resource_count() + 1),
      keys_(of.resource_count() + 1) {
  for (const Fact& fact : trace.facts()) {
    by_kind_[static_cast<std::size_t>(fact.kind)].push_back(&fact);
    if (fact.kind == FactKind::message_sent)
      by_sender_[fact.process.value].push_back(&fact);
    else if (words_of(fact.kind).hinders != Hindrance::none)
      hindrances_.push_back(&fact);
  }
  for (const Condition& one : story.conditions) conditions_.add(one.span, one);
  for (const Cut& cut : story.cuts) cuts_.add(cut.span, cut);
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

std::vector<const KeyLease*> CauseIndex::keys_of(const Hold& hold, TrueTime at) const {
  std::vector<const KeyLease*> own = keys(hold.resource, {hold.asked, at});
  std::erase_if(own, [&](const KeyLease* key) { return owner_of(*key) != hold.client; });
  // Keys of failed attempts have other tokens. Some locks do not store the token that they report.
  if (std::any_of(own.begin(), own.end(), [&](const KeyLease* key) { return key->token == hold.token; }))
    std::erase_if(own, [&](const KeyLease* key) { return key->token != hold.token; });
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
  const auto is_users_request = [&hold](const Fact& fact) {
    return fact.kind == FactKind::message_sent && fact.process == hold.client && words_of(fact.operation).has_payload;
  };
  return hold.valid_until == TrueTime::max() &&
         std::none_of(trace.facts().begin(), trace.facts().end(), is_users_request);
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

Disturbance CauseIndex::pause_of(ProcessId process, TimeSpan window) const {
  DisturbanceSum sum(window);
  for (const Condition* one : conditions(window)) {
    if (one->process != process) continue;
    if (one->kind == Condition::Trouble::stopped)
      sum.add(one->span, {.pattern = "{who} was paused from {at} to {until}", .who = process});
    if (one->kind == Condition::Trouble::suspended)
      sum.add(one->span, {.pattern = "{who} was suspended from {at} to {until}, with its monotonic clock stopped",
                          .who = process});
  }
  return sum.take();
}

Disturbance CauseIndex::network_fault(ProcessId client, TimeSpan window) const {
  const auto is_near = [&](ProcessId end) { return client ? end == client : has_role(end, Role::node); };
  const auto matters = [&](const Cut::Link& link) {
    return (is_near(link.from) && has_role(link.to, Role::node)) ||
           (is_near(link.to) && has_role(link.from, Role::node));
  };
  DisturbanceSum sum(window);
  for (const Cut* cut : cuts_.during(window)) {
    if (std::none_of(cut->links.begin(), cut->links.end(), matters)) continue;
    if (!client)
      sum.add(cut->span, {.pattern = "the servers were partitioned ({detail}) from {at} to {until}",
                          .detail = describe_links(trace, cut->links)});
    else if (cut->is_held)
      sum.add(cut->span, {.pattern = "{who}'s messages were stalled from {at} to {until}", .who = client});
    else
      sum.add(cut->span, {.pattern = "{who} was partitioned from {at} to {until}", .who = client});
  }
  for (const LinkChange& change : story.link_changes)
    if (change.span.begin < window.end && window.begin < change.span.end &&
        std::any_of(change.links.begin(), change.links.end(), matters))
      sum.add(change.span, {.pattern = "the network had {detail} from {at} to {until}",
                            .who = client,
                            .detail = describe_change(change)});
  return sum.take();
}

Disturbance CauseIndex::server_fault(TimeSpan window) const {
  DisturbanceSum sum(window);
  for (const Condition* one : conditions(window))
    if (has_role(one->process, Role::node))
      sum.add(one->span, {.pattern = server_pattern(one->kind), .group = {one->process}});
  const Disturbance nodes = sum.take(), links = network_fault(ProcessId(), window);
  return links.overlap > nodes.overlap ? links : nodes;
}

Duration CauseIndex::clock_gain(ProcessId process, ClockKind clock, TimeSpan window) const {
  // From just before, to include a step that the window's first event triggered.
  const TrueTime from = std::max(TrueTime(), window.begin - 1ns);
  return story.clocks.read(process, clock, window.end) - story.clocks.read(process, clock, from) - (window.end - from);
}

Duration CauseIndex::clock_offset(ProcessId process, TrueTime at) const {
  Duration by = clock_gain(process, ClockKind::wall, {TrueTime(), at});
  for (const ClockOffset& offset : story.clock_offsets)
    if (offset.process == process) by += offset.by;
  for (const ClockStep& step : story.clock_steps) {
    if (step.at > TrueTime()) break;
    if (step.process == process && step.clock == ClockKind::wall) by += step.by;
  }
  return by;
}

bool CauseIndex::add_clock_offset(ProcessId process, TrueTime at, Cause& cause) const {
  const Duration by = clock_offset(process, at);
  if (std::chrono::abs(by) < 1ms) return false;
  cause.evidence.push_back(
      {.pattern = by > 0s ? ", whose clock was {length} ahead," : ", whose clock was {length} behind,",
       .who = process,
       .length = std::chrono::abs(by)});
  return true;
}

}  // namespace lockstep::exports
