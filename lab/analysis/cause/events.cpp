#include "lab/analysis/cause/events.hpp"

#include "sim/kernel/assert.hpp"

namespace lockstep::exports {
namespace {

class HolderEvents {
 public:
  HolderEvents(const CauseIndex& run, TrueTime at, Cause& cause)
      : run_(run), at_(at), mechanism_(cause.mechanism), told_(cause.evidence) {}

  void add_grant(const Hold& hold, bool is_later) {
    const TrueTime granted = *hold.granted;
    const auto is_this_grant = [&](const Evidence& one) { return one.who == hold.client && one.at == granted; };
    if (mechanism_ == Mechanism::granted_while_held && find(is_this_grant) != nullptr) return;
    std::vector<Evidence> clause = {context("{who} acquired the lock at {at}", hold, granted)};
    clause.front().event = FactKind::granted;
    Evidence nodes = context(" with its key on {group}", hold, granted);
    for (const KeyLease* key : run_.keys_of(hold, granted)) nodes.group.push_back(key->node);
    std::sort(nodes.group.begin(), nodes.group.end());
    if (!run_.is_replicated() && !nodes.group.empty() && run_.node_count() > 1 &&
        std::ssize(run_.keys_of(hold, std::max(granted, at_))) < run_.node_count())
      clause.push_back(nodes);
    Evidence others = context(", while {group} {was} still in the critical section", hold, granted);
    for (const Hold* other : run_.holders(hold.resource, {granted, granted}))
      if (is_later && other->client != hold.client && other->grant_fact < hold.grant_fact &&
          other->believed_until > granted && std::count(others.group.begin(), others.group.end(), other->client) == 0)
        others.group.push_back(other->client);
    if (!others.group.empty()) clause.push_back(others);
    insert(clause, is_later ? granted : granted - 1ns);
  }

  void add_end(const Hold& hold) {
    if (hold.believed_until < at_)
      return insert({context("{who} left the critical section at {at}", hold, hold.believed_until)},
                    hold.believed_until);
    const Evidence* expiry =
        find([&](const Evidence& one) { return one.kind == Kind::expiry && one.who == hold.client; });
    const TrueTime end = expiry != nullptr ? expiry->at - 1ns : at_;
    const bool has_expiry = expiry != nullptr;
    if (const auto next = std::upper_bound(hold.extended.begin(), hold.extended.end(), end);
        next != hold.extended.begin() && !states(next[-1]))
      insert({context("{who}'s lock reported a successful renewal at {at}", hold, next[-1])}, next[-1]);

    std::vector<Evidence> ends;
    for (const KeyLease* key : ended_keys(run_, hold, end)) {
      // The copies of a key expire within the network's delay.
      if (states(key->life.end) || (has_expiry && key->end == End::expired && key->life.end + 100ms > end)) continue;
      const Evidence one = end_of(*key, hold);
      if (ends.empty() || ends.back().pattern != one.pattern || ends.back().whom != one.whom) {
        ends.push_back(one);
        continue;
      }
      ends.back().group.push_back(key->node);
      if (ends.back().at != one.at) ends.back().detail = "by";
      ends.back().at = std::max(ends.back().at, one.at);
    }
    if (const Fact* deletion = foreign_deletion(run_, hold, end); deletion != nullptr && !states(deletion->at))
      ends.push_back({.pattern = "{whom} deleted {who}'s key on {group} at {at}",
                      .who = hold.client,
                      .whom = deletion->peer,
                      .group = {deletion->process},
                      .at = deletion->at});
    for (const Evidence& one : ends) insert({one}, one.at);
  }

  /// The server that granted the lock again may have been a replica.
  void add_promotion(const Hold& earlier) {
    const Fact* promotion = run_.last(FactKind::role_changed, at_, [](const Fact& fact) { return fact.value == 1; });
    if (promotion == nullptr || promotion->at <= earlier.asked || mechanism_ == Mechanism::failover ||
        run_.is_down(promotion->process, promotion->at))
      return;
    insert({{.pattern = "{who} became master at {at}",
             .who = promotion->process,
             .at = promotion->at,
             .kind = Kind::context,
             .event = FactKind::role_changed}},
           promotion->at);
  }

 private:
  using Kind = Evidence::Kind;
  using End = KeyLease::End;

  static Evidence context(std::string_view pattern, const Hold& hold, TrueTime at) {
    return {.pattern = pattern, .who = hold.client, .at = at, .kind = Kind::context};
  }

  template <class Matches>
  const Evidence* find(Matches matches) const {
    const auto found =
        std::find_if(told_.begin(), told_.end(), [&](const Evidence& one) { return one.fault == 0 && matches(one); });
    return found == told_.end() ? nullptr : &*found;
  }
  bool states(TrueTime at) const {
    return find([at](const Evidence& one) { return one.kind != Kind::context && (one.at == at || one.until == at); }) !=
           nullptr;
  }

  /// Before the first event that is later than `at`, and before the further faults. A remark on a grant has the
  /// moment after that as its `until`.
  void insert(const std::vector<Evidence>& clause, TrueTime at) {
    auto next = std::find_if(told_.begin(), told_.end(), [at](const Evidence& one) {
      return one.kind == Kind::further_fault ||
             (one.fault == 0 && (one.kind == Kind::expiry || one.until == one.at + 1ns || one.at == TrueTime()
                                     ? std::max(one.at, one.until)
                                     : one.at) > at);
    });
    while (next != told_.begin() && next != told_.end() && continues_clause(*next)) --next;
    told_.insert(next, clause.begin(), clause.end());
  }

  Evidence end_of(const KeyLease& key, const Hold& hold) const {
    const bool is_by_client = key.end != End::lost && run_.has_role(key.ended_by, Role::client);
    return {.pattern = key.end == End::expired   ? "{who}'s key expired on {group} {detail} {at}"
                       : !is_by_client           ? "{who}'s key was gone from {group} {detail} {at}"
                       : key.end == End::deleted ? "{whom} deleted {who}'s key on {group} {detail} {at}"
                                                 : "{whom} overwrote {who}'s key on {group} {detail} {at}",
            .who = hold.client,
            .whom = key.ended_by,
            .group = {key.node},
            .at = key.life.end,
            .detail = "at",
            .event = key.end == End::expired ? std::optional(FactKind::key_expired) : std::nullopt};
  }

  const CauseIndex& run_;
  TrueTime at_;
  Mechanism mechanism_;
  std::vector<Evidence>& told_;
};

}  // namespace

void add_events_of_holders(const CauseIndex& run, const Hold& one, const Hold& other, Cause& cause) {
  SIM_ASSERT(one.granted && other.granted, "only holders overlap");
  const bool is_in_order = one.grant_fact < other.grant_fact;
  const Hold &earlier = is_in_order ? one : other, &later = is_in_order ? other : one;
  HolderEvents events(run, *later.granted, cause);
  events.add_grant(earlier, false);
  events.add_promotion(earlier);
  events.add_end(earlier);
  events.add_end(later);
  events.add_grant(later, true);
}

Evidence failed_attempts_of(const Violation& wait) {
  return {.pattern = "no attempt by {group} succeeded from {at} to {until}{if_run_ended}",
          .group = wait.clients,
          .at = wait.at,
          .until = wait.at + wait.lasted,
          .length = wait.lasted,
          .kind = Evidence::Kind::wait,
          .label = wait.check == Check::stuck_lock ? "lock was unavailable for {length}" : "no grant for {length}"};
}

void add_longest_key(const CauseIndex& run, const Violation& wait, Cause& cause) {
  const TimeSpan span{wait.at, wait.at + wait.lasted};
  const KeyLease* longest = nullptr;
  Duration most = wait.lasted / 10;
  for (const KeyLease* key : run.keys(wait.resource, span))
    if (const Duration part = std::min(key->life.end, span.end) - std::max(key->life.begin, span.begin);
        part > most && !run.is_down(key->node, std::min(key->life.end, span.end) - 1ns)) {
      most = part;
      longest = key;
    }
  if (longest == nullptr) return;
  cause.evidence.push_back({.pattern = run.owner_of(*longest)
                                           ? "{who}'s key stayed on {group} from {at} to {until}{if_run_ended}"
                                           : "a key stayed on {group} from {at} to {until}{if_run_ended}",
                            .who = run.owner_of(*longest),
                            .group = {longest->node},
                            .at = longest->life.begin,
                            .until = longest->life.end,
                            .kind = Evidence::Kind::context,
                            .event = FactKind::key_set});
}

std::vector<const KeyLease*> ended_keys(const CauseIndex& run, const Hold& hold, TrueTime at) {
  using End = KeyLease::End;
  std::vector<const KeyLease*> keys = run.keys_of(hold, at);
  std::erase_if(keys, [&](const KeyLease* key) {
    // The key of a shared lock may stand for all its holders.
    return key->life.end > at || key->end == End::alive || key->end == End::moved ||
           (hold.others_max > 0 && key->end != End::lost && key->end != End::expired);
  });
  std::stable_sort(keys.begin(), keys.end(), [](auto* a, auto* b) { return a->life.end < b->life.end; });
  const auto first = std::find_if(keys.begin(), keys.end(), [](const KeyLease* key) { return key->end != End::lost; });
  if (run.is_replicated() && run.nodes_asked(hold) <= 1 && first != keys.end()) keys.erase(first + 1, keys.end());
  return keys;
}

const Fact* foreign_deletion(const CauseIndex& run, const Hold& hold, TrueTime at) {
  if (hold.others_max == 0 || hold.token == 0) return nullptr;
  for (const Fact* fact : run.events(FactKind::key_deleted, {hold.asked, std::max(hold.asked, at)})) {
    if (fact->token != hold.token || fact->peer == hold.client) continue;
    // A set has its first member's token, and anybody may remove its last one.
    const Hold* earlier = run.last_grant(fact->peer, hold.resource, fact->at);
    if (earlier != nullptr && earlier->acquisition == fact->acquisition && earlier->grant_fact < hold.grant_fact &&
        earlier->believed_until <= fact->at)
      return fact;
  }
  return nullptr;
}

}  // namespace lockstep::exports
