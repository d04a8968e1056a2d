// A step in a few words, for its place in a timeline. The lane gives the subject, and the position the time.
#include <fmt/format.h>

#include "lab/analysis/cause/step_parts.hpp"
#include "lab/analysis/index/narrator.hpp"
#include "lab/analysis/index/wording.hpp"
#include "sim/check/conclusion.hpp"
#include "sim/check/words.hpp"
#include "sim/services/list/words.hpp"
#include "sim/trace/store_operations.hpp"

namespace lockstep::exports {
namespace {

/// A fault of several processes has one step, on the lane of `process`.
std::string others_beside(const Trace& trace, ProcessId process, std::vector<ProcessId> group) {
  return std::erase(group, process) == 0 || group.empty() ? "" : ", like " + names_of(trace, group);
}

class EventLabel {
 public:
  EventLabel(const CauseIndex& run, std::span<const Violation> all, const Fact& fact, const Evidence& told)
      : run_(run),
        all_(all),
        fact_(fact),
        told_(told),
        index_(static_cast<std::size_t>(&fact - run.trace.facts().data())),
        hold_(run.hold(fact.acquisition)),
        peer_(run.trace.name_of(fact.peer)) {}

  std::string words() const {
    switch (fact_.kind) {
      case FactKind::stopped:
        return "paused" + lasting() + with_others();
      case FactKind::suspended:
        return "suspended" + lasting() + ", clock too" + with_others();
      case FactKind::slowed:
        return times_words(fact_.value) + "x slower" + lasting();
      case FactKind::slow_command_began:
        return "blocked by a slow command";
      case FactKind::crashed:
        return (fact_.value == 1 ? "loses power" : fact_.value == 2 ? "shuts down" : "crashes") + with_others();
      case FactKind::link_cut:
        return fmt::format("{}{}: {}", fact_.value == 1 ? "messages stalled" : "partition", lasting(), told_.detail);
      case FactKind::link_changed:
        return told_.detail;
      case FactKind::acquire_started:
        return "tries to acquire " + quoted(run_.trace, fact_.resource);
      case FactKind::granted:
        return grant();
      case FactKind::extended:
        return "renews";
      case FactKind::extension_failed:
        return "renewal fails";
      case FactKind::entered_without_lock:
        return "enters without the lock";
      case FactKind::lease_abandoned:
        return "abandons its work";
      case FactKind::release_started:
        return release();
      case FactKind::message_sent:
        return request();
      case FactKind::key_set:
        return new_key();
      case FactKind::key_retimed:
        return (is_by_client() ? peer_ + ' ' : "") + "renews " + old_key();
      case FactKind::key_deleted:
        if (is_by_operator(fact_)) return "an operator deletes " + old_key();
        return is_by_client() ? peer_ + " deletes " + old_key() : old_key() + " is gone";
      case FactKind::key_expired:
        return old_key() + " has expired";
      case FactKind::key_evicted:
        return "out of memory: evicts " + old_key();
      case FactKind::key_lost:
      case FactKind::memory_lost:
        return "restarts without " + old_key() + with_others();
      case FactKind::role_changed:
        return "becomes master";
      case FactKind::store_read:
        return fmt::format("{} reads {}", peer_, fact_.value);
      case FactKind::store_written:
        return write();
      case FactKind::store_rejected:
        return rejection();
      case FactKind::job_due:
        return "a job is due, and is never done";
      default:
        return Narrator(run_.trace).phrase(index_);
    }
  }

 private:
  bool is_by_client() const { return run_.has_role(fact_.peer, Role::client); }

  std::string lasting() const {
    return told_.until > told_.at && told_.until < run_.story.end ? " for " + short_length(told_.until - told_.at) : "";
  }

  std::string with_others() const { return others_beside(run_.trace, fact_.process, told_.group); }

  std::string grant() const {
    if (hold_ == nullptr) return "acquires";
    const bool is_violation = std::any_of(all_.begin(), all_.end(), [this](const Violation& one) {
      return one.fact == index_ && one.check == Check::mutual_exclusion;
    });
    std::string text = is_violation ? "also acquires" : "acquires";
    if (run_.story.locks.size() > 1) text += ' ' + quoted(run_.trace, fact_.resource);
    std::vector<ProcessId> nodes;
    for (const KeyLease* key : run_.keys_of(*hold_, fact_.at))
      if (run_.trace.facts()[key->fact].peer == fact_.process) nodes.push_back(key->node);
    std::sort(nodes.begin(), nodes.end());
    // In a consensus group, any member speaks for all.
    const bool nodes_differ =
        !run_.is_replicated() || !run_.events(FactKind::role_changed, {TrueTime(), run_.story.end}).empty();
    if (nodes_differ && !nodes.empty() && std::ssize(nodes) < run_.node_count() && nodes.size() <= 3)
      text += " on " + names_of(run_.trace, nodes);
    if (hold_->fencing_token != 0) text += fmt::format(", token {}", hold_->fencing_token);
    return hold_->valid_until <= fact_.at ? text + ", already expired" : text;
  }

  std::string release() const {
    if (hold_ == nullptr) return "releases";
    if (hold_->release != Outcome::yes) return hold_->release ? "release fails" : "release does not return";
    const std::vector<const KeyLease*> keys = run_.keys_of(*hold_, fact_.at);
    const auto stays = [this](const KeyLease* key) { return key->life.end > fact_.at + 1s; };
    return !keys.empty() && std::all_of(keys.begin(), keys.end(), stays) ? "releases, but its key stays" : "releases";
  }

  std::string request() const {
    const std::string what = run_.has_role(fact_.peer, Role::store) ? std::string(name_of(fact_.operation)) : "request";
    for (const Exchange* one : run_.requests(fact_.process, {fact_.at, fact_.at})) {
      if (one->message != fact_.message) continue;
      if (!run_.is_answered(*one)) return fmt::format("{} to {} gets no result", what, peer_);
      if (one->life.length() > unstated_shift_max)
        return fmt::format("waits {} for {}", short_length(one->life.length()), peer_);
    }
    return fmt::format("sends a {} to {}", what, peer_);
  }

  std::string key_of(const KeyLease& key) const {
    const ProcessId owner = run_.owner_of(key);
    return owner ? fmt::format("{}'s key", run_.trace.name_of(owner)) : "the key";
  }

  /// The key that the event has ended or changed.
  std::string old_key() const {
    const KeyLease* found = nullptr;
    for (const KeyLease& key : run_.story.keys)
      if (key.fact < index_ && key.node == fact_.process &&
          (fact_.resource ? key.resource == fact_.resource : run_.owner_of(key) == told_.who))
        found = &key;
    if (found == nullptr) return fact_.resource ? quoted(run_.trace, fact_.resource) : "its data";
    return is_by_client() && run_.owner_of(*found) == fact_.peer ? "its own key" : key_of(*found);
  }

  std::string new_key() const {
    for (const KeyLease* key : run_.keys(fact_.resource, {fact_.at, fact_.at})) {
      if (key->fact != index_) continue;
      if (fact_.extra != 0 && is_by_client()) return fmt::format("{} overwrites {}", peer_, old_key());
      const std::string text = (fact_.peer ? "sets " : "restores ") + key_of(*key);
      if (key->end == KeyLease::End::alive) return text + ", which stays to the end";
      return fmt::format("{}, which stays for {}", text, short_length(key->life.length()));
    }
    return "sets " + quoted(run_.trace, fact_.resource);
  }

  std::string write() const {
    std::string text = fmt::format("{} writes {}", peer_, fact_.value), joint = ": ";
    if (fact_.token != 0) text += fmt::format(", token {}", fact_.token);
    if (hold_ == nullptr || !hold_->granted) text += " without a lock";
    for (const Violation& one : all_)
      if (one.fact == index_ && is_about_data(one.check))
        text += std::exchange(joint, ", ") + std::string(title_of(one.check));
    return text;
  }

  std::string rejection() const {
    const Fact* fence = run_.last(FactKind::store_written, fact_.at, [this](const Fact& one) {
      return one.process == fact_.process && one.resource == fact_.resource && &one < &fact_;
    });
    if (fence == nullptr || fence->token <= fact_.token) return peer_ + " rejected";
    return fmt::format("{} rejected: token {} < {}", peer_, fact_.token, fence->token);
  }

  const CauseIndex& run_;
  std::span<const Violation> all_;
  const Fact& fact_;
  const Evidence& told_;
  std::size_t index_;
  const Hold* hold_;
  std::string peer_;
};

/// Cut between two words, so that no name is.
std::string short_label(const std::string& text) {
  constexpr std::size_t bytes_max = 72;
  return text.size() <= bytes_max ? text : text.substr(0, text.rfind(' ', bytes_max)) + " ...";
}

}  // namespace

std::string label_of(const CauseIndex& run, std::span<const Violation> all, const LocatedClause& step) {
  const auto with_gaps = [&run](std::string_view pattern, const Evidence& one) {
    return short_label(filled(run.trace, pattern, one, [](TrueTime at) { return words_of(at); }));
  };
  for (const Evidence& one : step.clause)
    if (!one.label.empty())
      return with_gaps(one.label, one) + (one.occurrence ? others_beside(run.trace, step.process, one.group) : "");
  const Evidence& first = step.clause.front();
  if (step.kind == CauseStep::Kind::deadline) return "lease expires";
  // A partition of links that are cut already has no event.
  if (step.fact == nullptr && first.event == FactKind::link_cut)
    return with_gaps("partition lasts until {until}: {detail}", first);
  if (step.fact == nullptr) return short_label(first.detail);
  // These clauses are short, and have no time.
  if (step.fact->kind == FactKind::wall_clock_set || first.fact) return with_gaps(first.pattern, first);
  return short_label(EventLabel(run, all, *step.fact, first).words());
}

}  // namespace lockstep::exports
