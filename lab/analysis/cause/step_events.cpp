// Finds the event of the trace that a clause of a cause tells of.
#include "lab/analysis/cause/step_parts.hpp"

namespace lockstep::exports {
namespace {

class EventFinder {
 public:
  EventFinder(const CauseIndex& run, const Violation& violation, CauseClause clause)
      : run_(run), violation_(violation), clause_(std::move(clause)), told_(clause_.front()) {
    // "alice's key remained on n1" has its time in the evidence that continues it.
    const auto timed = std::find_if(clause_.begin(), clause_.end(), states_time);
    if (timed == clause_.end() || told_.fault != 0) return;
    told_ = *timed;
    if (told_.group.empty()) told_.group = clause_.front().group;
  }

  std::optional<LocatedClause> find() {
    if (told_.fact) return at_fact(first_at(told_.fact->at, [this](const Fact& one) { return one == told_.fact; }));
    if (told_.kind == Evidence::Kind::clock || (!told_.occurrence && told_.fault > run_.faults().size()))
      return wrong_clock();
    if (told_.fault != 0) return fault();
    if (told_.kind == Evidence::Kind::expiry)
      if (std::optional<LocatedClause> step = own_deadline()) return step;
    if (told_.kind == Evidence::Kind::expiry || told_.event == FactKind::key_expired)
      if (const std::vector<const KeyLease*> keys = expired_keys(); !keys.empty()) return recorded_expiry(keys);
    if (told_.kind == Evidence::Kind::expiry) name_server_of_key();
    if (told_.kind == Evidence::Kind::unfenced_read)  // the writes are steps of their own
      clause_.front().pattern = "{who} read at {at} without raising the fence, since only writes are fenced";
    if (told_.kind == Evidence::Kind::wait) return wait();
    if (!states_time(told_) && !told_.event) return std::nullopt;
    using enum FactKind;
    // Of the events of one instant, the one that says most about a lock.
    return at_fact(
        named_event({store_written,    key_evicted, key_lost,        memory_lost,     key_deleted, key_set,
                     key_retimed,      key_expired, role_changed,    elected,         granted,     entered_without_lock,
                     extension_failed, extended,    lease_abandoned, release_started, job_due,     acquire_started,
                     store_read,       crashed,     restarted,       resumed,         message_sent}));
  }

 private:
  using Kind = CauseStep::Kind;

  bool names(ProcessId process) const {
    return process && (process == told_.who || process == told_.whom ||
                       std::count(told_.group.begin(), told_.group.end(), process) > 0);
  }

  const Fact* first_in(TimeSpan window, const std::function<bool(const Fact&)>& matches) const {
    const std::span<const Fact> facts = run_.trace.facts();
    auto fact =
        std::partition_point(facts.begin(), facts.end(), [&](const Fact& one) { return one.at < window.begin; });
    for (; fact != facts.end() && fact->at <= window.end; ++fact)
      if (matches(*fact)) return &*fact;
    return nullptr;
  }
  const Fact* first_at(TrueTime at, const std::function<bool(const Fact&)>& matches) const {
    return first_in({at, at}, matches);
  }

  std::optional<LocatedClause> at_fact(const Fact* fact, Kind kind = Kind::event) {
    if (fact == nullptr) return std::nullopt;
    return LocatedClause{std::move(clause_), kind, fact->at, fact->process, fact};
  }

  /// The event of this kind that involves most of the processes that the clause names.
  const Fact* named_event(FactKind kind) const {
    const Fact* best = nullptr;
    int most = 0;
    for (const Fact* fact : run_.events(kind, {told_.at, told_.at})) {
      const bool is_for_peer = names(fact->peer) && kind != FactKind::message_sent;
      if (fact->process && !names(fact->process) && !is_for_peer) continue;
      const int score = 1 + (names(fact->process) ? 4 : 0) + (fact->process == told_.who ? 4 : 0) +
                        (names(fact->peer) ? 2 : 0) + (fact->resource == violation_.resource ? 1 : 0);
      if (score > most) std::tie(best, most) = std::pair(fact, score);
    }
    return best;
  }

  const Fact* named_event(std::initializer_list<FactKind> kinds) const {
    if (told_.event) return named_event(*told_.event);
    for (const FactKind kind : kinds)
      if (const Fact* fact = named_event(kind)) return fact;
    return nullptr;
  }

  std::optional<LocatedClause> fault() {
    using enum FactKind;
    const bool is_recorded = told_.event || !told_.occurrence;
    const Fact* fact =
        is_recorded ? named_event({crashed, stopped, suspended, slowed, slow_command_began, link_cut, link_changed})
                    : nullptr;
    if (fact == nullptr && is_recorded && told_.group.empty())
      fact = first_at(told_.at, [](const Fact& one) { return one.kind == link_cut || one.kind == link_changed; });
    if (fact != nullptr) return at_fact(fact, Kind::fault);
    return LocatedClause{std::move(clause_), Kind::fault, told_.at, told_.group.empty() ? told_.who : told_.group[0]};
  }

  std::optional<LocatedClause> wrong_clock() {
    return at_fact(
        run_.last(FactKind::wall_clock_set, told_.at, [this](auto& one) { return one.process == told_.who; }),
        Kind::fault);
  }

  std::optional<LocatedClause> own_deadline() {
    for (const Hold& hold : run_.story.holds) {
      if (hold.client != told_.who || !hold.granted) continue;
      const auto begins_then = [this](const TimeSpan& lapse) { return lapse.begin == told_.at; };
      if (hold.valid_until != told_.at && std::none_of(hold.lapses.begin(), hold.lapses.end(), begins_then)) continue;
      if (const Fact* report = named_event(FactKind::extension_failed)) return at_fact(report);
      if (told_.at <= hold.granted) return at_fact(&run_.trace.facts()[hold.grant_fact]);
      return LocatedClause{std::move(clause_), Kind::deadline, told_.at, told_.who};
    }
    return std::nullopt;
  }

  /// A session ends, or a rival takes a key for expired, on a server that the clause need not name.
  void name_server_of_key() {
    for (const KeyLease& key : run_.story.keys)
      if (key.life.end == told_.at && run_.owner_of(key) == told_.who) told_.group.push_back(key.node);
  }

  /// The key that expired at the clause's time, and its copies that had expired by then.
  std::vector<const KeyLease*> expired_keys() const {
    const std::vector<KeyLease>& all = run_.story.keys;
    const auto has_expired = [this](const KeyLease& key) {
      return key.end == KeyLease::End::expired && key.life.end <= told_.at && names(run_.owner_of(key)) &&
             (told_.group.empty() || names(key.node));
    };
    const auto last = std::find_if(all.begin(), all.end(),
                                   [&](const KeyLease& key) { return key.life.end == told_.at && has_expired(key); });
    std::vector<const KeyLease*> keys;
    if (last != all.end())
      for (const KeyLease* key : run_.keys(last->resource, last->life))
        if (has_expired(*key) && key->token == last->token) keys.push_back(key);
    return keys;
  }

  /// A server notices an expiry only when it looks at the key. Until then the trace has just a deadline, which a crash
  /// or a new leader may void.
  std::optional<LocatedClause> recorded_expiry(const std::vector<const KeyLease*>& keys) {
    std::vector<std::pair<const Fact*, const KeyLease*>> records;
    for (const KeyLease* key : keys)
      if (const Fact* record = first_in({key->life.end, violation_.at + violation_.lasted}, [key](const Fact& one) {
            return (one.kind == FactKind::key_expired || one.kind == FactKind::key_set) && one.process == key->node &&
                   one.resource == key->resource;
          }))
        records.emplace_back(record, key);
    if (records.empty()) return std::nullopt;
    std::sort(records.begin(), records.end());
    // Replicas only repeat it, and a server that noticed it after the violation had no part in that.
    while (records.size() > 1 && (run_.is_replicated() || records.back().first->at > violation_.at)) records.pop_back();
    const auto [last, key] = records.back();
    const bool is_late = last->at - key->life.end > unstated_shift_max;
    Evidence found{.pattern = is_late ? "{group} found {who}'s key expired {detail} {at}, {length} after it had expired"
                                      : "{group} found {who}'s key expired {detail} {at}",
                   .who = run_.owner_of(*key),
                   .at = last->at,
                   .length = last->at - key->life.end,
                   .detail = records.front().first->at == last->at ? "at" : "by",
                   .kind = Evidence::Kind::expiry,
                   .label = records.size() > 1 ? "{who}'s key has expired on {group}" : "{who}'s key has expired"};
    for (const auto& record : records) found.group.push_back(record.first->process);
    std::sort(found.group.begin(), found.group.end());
    clause_ = {found};
    return at_fact(last);
  }

  /// A wait is a result, so it stands at the last thing that a waiter did in it.
  std::optional<LocatedClause> wait() {
    const auto is_of_waiter = [this](const Fact& one) {
      return names(one.process) && run_.has_role(one.process, Role::client) && one.resource == violation_.resource;
    };
    const Fact* last = nullptr;
    for (const FactKind kind :
         {FactKind::acquire_started, FactKind::message_sent, FactKind::refused, FactKind::granted})
      last = std::max(last, run_.last(kind, told_.until, is_of_waiter), std::less());
    return at_fact(last, Kind::violation);
  }

  const CauseIndex& run_;
  const Violation& violation_;
  CauseClause clause_;
  Evidence told_;  // the part of the clause that has its time
};

}  // namespace

std::optional<LocatedClause> locate(const CauseIndex& run, const Violation& violation, CauseClause clause) {
  return EventFinder(run, violation, std::move(clause)).find();
}

}  // namespace lockstep::exports
