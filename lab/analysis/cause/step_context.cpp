// The steps that make a cause complete in a picture: who had acquired the lock, who waited, and what the store did.
// Each is made from its event, and dropped if the cause tells that event already.
#include "lab/analysis/cause/events.hpp"
#include "lab/analysis/cause/step_parts.hpp"
#include "sim/check/conclusion.hpp"
#include "sim/trace/store_operations.hpp"

namespace lockstep::exports {
namespace {

class StepContext {
 public:
  StepContext(const CauseIndex& run, const Violation& violation)
      : run_(run), violation_(violation), event_(run.trace.facts()[violation.fact]) {}

  void add_background_of(const LocatedClause& step) {
    for (const Evidence& one : std::span(step.clause).subspan(1))
      if (one.kind == Evidence::Kind::clock) {
        found_.push_back(one);
        found_.back().pattern = "{who}'s clock was {length} {detail}";
      }
    if (step.fact == nullptr) return;
    const Fact& fact = *step.fact;
    const Hold* hold = run_.hold(fact.acquisition);
    if (fact.kind == FactKind::key_deleted || fact.kind == FactKind::key_retimed) add_owners(fact);
    // The clause on a late release also says when it took effect.
    if (const TrueTime until = step.clause.front().until; fact.kind == FactKind::release_started && until > fact.at)
      for (const Fact* deletion : run_.events(FactKind::key_deleted, {until, until}))
        if (deletion->peer == fact.process) add(*deletion, "{whom}'s release took effect on {who} at {at}");
    if (step.kind != CauseStep::Kind::violation && fact.kind == FactKind::granted && hold != nullptr &&
        hold->valid_until <= fact.at)
      add_late_grant(*hold);
    if (fact.kind == FactKind::crashed && violation_.check == Check::stuck_lock)
      for (const Hold* holder : run_.holders(violation_.resource, {fact.at, fact.at}))
        if (holder->client == fact.process) add_grant(holder);
  }

  void add_violation(const std::vector<LocatedClause>& told) {
    const auto has = [&told](auto matches) { return std::any_of(told.begin(), told.end(), matches); };
    switch (violation_.check) {
      case Check::stuck_lock:
      case Check::starvation:
        if (!has([](const LocatedClause& one) { return one.kind == CauseStep::Kind::violation; })) add_wait();
        return;
      case Check::deadlock:
        return add_cycle();
      case Check::never_ran:
        return add_attempts_for_job();
      case Check::lost_update:
      case Check::oversold:
        add_earlier_accesses();
        break;
      case Check::mutual_exclusion:
      case Check::lease_overlap:
        for (const Hold* hold : first_of(run_.holders(violation_.resource, {violation_.at, violation_.at})))
          add_grant(hold);
        break;
      case Check::stale_write:
      case Check::token_order:
      case Check::ran_twice:
        for (const ProcessId client : violation_.clients) add_last_hold(client);
        break;
      default:
        break;
    }
    if (is_about_data(violation_.check)) return add_write(violation_);
    if (has([this](const LocatedClause& one) { return one.at == event_.at; })) return;
    found_.push_back({.pattern = "{detail}",
                      .who = event_.process,
                      .at = event_.at,
                      .detail = violation_.text.substr(0, violation_.text.find_last_not_of('.') + 1),
                      .event = event_.kind});
  }

  /// The first write of each kind of harm that the two holders did, or that the store rejected.
  void add_consequences(std::span<const Violation> all) {
    if (violation_.check != Check::mutual_exclusion && violation_.check != Check::lease_overlap) return;
    const std::vector<const Hold*> holders = run_.holders(violation_.resource, {violation_.at, violation_.at});
    const auto is_theirs = [&](const Fact& write) {
      return write.at >= violation_.at && std::count(holders.begin(), holders.end(), run_.hold(write.acquisition)) > 0;
    };
    for (const Check check : {Check::stale_write, Check::lost_update, Check::oversold}) {
      const auto harm = std::find_if(all.begin(), all.end(), [&](const Violation& one) {
        return one.check == check && is_theirs(run_.trace.facts()[one.fact]);
      });
      if (harm == all.end()) continue;
      add_write(*harm);
      add_third_client(*harm, all);
    }
    for (const Fact* refusal : run_.events(FactKind::store_rejected, {violation_.at, run_.story.end}))
      if (is_theirs(*refusal) && !store::op::tested.has(refusal->operation))
        return add(*refusal, refusal->operation == store::op::raise_fence ? "{who} rejected {whom}'s token at {at}"
                                                                          : "{who} rejected {whom}'s write at {at}");
  }

  std::vector<Evidence> take() { return std::move(found_); }

 private:
  /// A crowd is told by its first few.
  template <class Item>
  static std::vector<Item> first_of(std::vector<Item> items) {
    items.resize(std::min<std::size_t>(items.size(), 4));
    return items;
  }

  void add(const Fact& fact, std::string_view pattern, std::string_view label = {}) {
    found_.push_back({.pattern = pattern,
                      .who = fact.process,
                      .whom = fact.peer,
                      .at = fact.at,
                      .count = fact.value,
                      .total = fact.extra,
                      .resource = fact.resource,
                      .kind = Evidence::Kind::context,
                      .event = fact.kind,
                      .label = label});
  }

  void add_grant(const Hold* hold) {
    if (hold == nullptr || !hold->granted) return;
    add(run_.trace.facts()[hold->grant_fact],
        violation_.check == Check::token_order ? "{who} acquired the lock at {at} with fencing token {total}"
        : violation_.check == Check::deadlock  ? "{who} acquired {resource} at {at}"
                                               : "{who} acquired the lock at {at}");
  }

  void add_last_hold(ProcessId client) {
    const Hold* hold = run_.last_grant(client, violation_.resource, violation_.at);
    add_grant(hold);
    if (hold == nullptr || violation_.check == Check::token_order || client != violation_.clients.front()) return;
    for (const Fact* end : run_.events(FactKind::release_started, {hold->believed_until, hold->believed_until}))
      if (end->acquisition == hold->acquisition && end->at <= violation_.at)
        add(*end, "{who} left the critical section at {at}");
  }

  void add_end_of(const KeyLease& key) {
    const bool has_expired = key.end == KeyLease::End::expired;
    if (!has_expired && key.end != KeyLease::End::lost) return;
    found_.push_back({.pattern = "{who}'s key was gone from {group} at {at}",
                      .who = run_.owner_of(key),
                      .group = {key.node},
                      .at = key.life.end,
                      .event = has_expired ? std::optional(FactKind::key_expired) : std::nullopt});
  }

  /// A client has deleted or renewed another's key: when each had the lock, and what had become of the first one's key.
  void add_owners(const Fact& change) {
    const Hold* own = run_.hold(change.acquisition);
    for (const KeyLease* key : run_.keys(change.resource, {change.at, change.at})) {
      if (key->node != change.process || key->token != change.token || run_.owner_of(*key) == change.peer) continue;
      const Hold* victim = run_.hold(run_.trace.facts()[key->fact].acquisition);
      if (victim != nullptr && victim->granted <= change.at) add_grant(victim);
      if (own == nullptr || !own->granted || own->granted > change.at) return;
      add_grant(own);
      for (const KeyLease* lost : run_.keys_of(*own, change.at))
        if (lost->node == change.process) add_end_of(*lost);
    }
  }

  /// Its lease began and ended while the client was still in its acquire.
  void add_late_grant(const Hold& hold) {
    const std::vector<const KeyLease*> keys = ended_keys(run_, hold, violation_.at);
    if (keys.empty()) return;
    add(run_.trace.facts()[keys.front()->fact], "{who} set {detail}'s key at {at}");
    found_.back().detail = run_.trace.name_of(hold.client);
    add_end_of(*keys.front());
  }

  void add_wait() {
    Violation wait = violation_;
    if (wait.check == Check::starvation && !wait.clients.empty()) {
      wait.clients.resize(1);
      std::vector<const Hold*> ahead = run_.holders(wait.resource, {wait.at, wait.at + wait.lasted - 1ns});
      std::erase_if(ahead, [&wait](const Hold* one) { return one->granted < wait.at; });
      for (const Hold* hold : first_of(ahead)) add_grant(hold);
    }
    found_.push_back(failed_attempts_of(wait));
  }

  void add_cycle() {
    const std::vector<ProcessId> clients = first_of(violation_.clients);
    for (const Hold& wait : run_.story.holds) {
      if (std::count(clients.begin(), clients.end(), wait.client) == 0 || wait.asked > violation_.at ||
          wait.wait(TrueTime::max()).end <= violation_.at)
        continue;
      for (const Hold* holder : run_.holders(wait.resource, {violation_.at, violation_.at})) {
        add_grant(holder);
        if (wait.others_max > 0 && holder->others_max > 0) {
          add(run_.trace.facts()[wait.asked_fact], "{who} began to wait for a permit of {resource} at {at}",
              "waits for a permit of {resource}");
          continue;
        }
        add(run_.trace.facts()[wait.asked_fact], "{who} began to wait for {resource} at {at}, and {whom} held it",
            "waits for {resource}, which {whom} holds");
        found_.back().whom = holder->client;
      }
    }
  }

  void add_attempts_for_job() {
    for (const Fact* refusal : run_.events(FactKind::refused, {violation_.at, violation_.at + 1s}))
      if (refusal->resource == violation_.resource && violation_.which != ViolationCase::unfinished)
        return add(*refusal, "{who} failed to acquire the lock at {at}", "fails to acquire");
  }

  /// A write may harm a client that is neither of the two holders: how that one came to have the lock.
  void add_third_client(const Violation& harm, std::span<const Violation> all) {
    const ProcessId third = harm.clients.back();
    const Hold* hold = run_.last_grant(third, violation_.resource, harm.at);
    if (hold == nullptr || hold->granted <= violation_.at ||
        std::count(violation_.clients.begin(), violation_.clients.end(), third) > 0)
      return;
    add_grant(hold);
    for (const Violation& one : all) {
      const Fact& change = run_.trace.facts()[one.fact];
      if (one.check != Check::foreign_release || one.resource != violation_.resource || one.at < violation_.at ||
          one.at > hold->granted || change.kind != FactKind::key_deleted)
        continue;
      add(change, "{whom} deleted {detail}'s key on {who} at {at}");
      found_.back().detail = run_.trace.name_of(one.clients.back());
      return;
    }
  }

  void add_write(const Violation& harm) {
    add(run_.trace.facts()[harm.fact], harm.check == Check::stale_write ? "{who} accepted {whom}'s stale write at {at}"
                                       : harm.check == Check::lost_update
                                           ? "{whom}'s write at {at} lost {detail}'s update"
                                           : "{whom}'s write at {at} oversold {resource}");
    // That may be a third client, whom no other step names.
    if (harm.check == Check::lost_update) found_.back().detail = run_.trace.name_of(harm.clients.back());
  }

  /// What the writer had read, and the other client's write that it did not know of.
  void add_earlier_accesses() {
    const auto is_earlier = [this](const Fact& one) {
      return &one < &event_ && one.process == event_.process && one.resource == event_.resource;
    };
    if (const Fact* read = run_.last(FactKind::store_read, event_.at,
                                     [&](const Fact& one) { return is_earlier(one) && one.peer == event_.peer; }))
      add(*read, "{whom} read {count} at {at}");
    if (const Fact* write = run_.last(FactKind::store_written, event_.at, [&](const Fact& one) {
          return is_earlier(one) && one.peer != event_.peer && one.operation != store::op::raise_fence;
        }))
      add(*write, "{whom} wrote {count} at {at}");
    add_grant(run_.hold(event_.acquisition));
  }

  const CauseIndex& run_;
  const Violation& violation_;
  const Fact& event_;
  std::vector<Evidence> found_;
};

}  // namespace

std::vector<Evidence> context_of(const CauseIndex& run, std::span<const Violation> all, const Violation& violation,
                                 const std::vector<LocatedClause>& told) {
  StepContext context(run, violation);
  for (const LocatedClause& step : told) context.add_background_of(step);
  context.add_violation(told);
  context.add_consequences(all);
  return context.take();
}

}  // namespace lockstep::exports
