// What the cause_*.cpp files share: a run indexed by time, so that the cause of a violation costs no more than the
// events around it. Not part of the API; use cause.hpp.
#pragma once

#include <algorithm>
#include <map>

#include "sim/analysis/cause/cause.hpp"

namespace lockstep::exports {

/// Items with a time span each. Needs: they are added in order of their begin.
template <class Item>
class SpanIndex {
 public:
  void add(TimeSpan span, const Item& item) {
    entries_.push_back({span, entries_.empty() ? span.end : std::max(span.end, entries_.back().latest_end), &item});
  }
  /// Those that overlap or touch the window.
  std::vector<const Item*> during(TimeSpan window) const {
    std::vector<const Item*> found;
    auto entry = std::partition_point(entries_.begin(), entries_.end(),
                                      [&](const Entry& one) { return one.latest_end < window.begin; });
    for (; entry != entries_.end() && entry->span.begin <= window.end; ++entry)
      if (entry->span.end >= window.begin) found.push_back(entry->item);
    return found;
  }

 private:
  struct Entry {
    TimeSpan span;
    TrueTime latest_end;
    const Item* item;
  };
  std::vector<Entry> entries_;
};

/// The longest fault of some kind within a window.
struct Disturbance {
  Evidence evidence;
  Duration overlap{0};  ///< with the window, of all such faults together

  explicit operator bool() const { return overlap > Duration(0); }
};

class CauseIndex {
 public:
  using Events = std::span<const Fact* const>;

  CauseIndex(const Trace& of, const Story& told);

  const Trace& trace;
  const Story& story;

  bool has_role(ProcessId process, Role role) const { return process && trace.role_of(process) == role; }
  /// Windows include both ends.
  Events events(FactKind kind, TimeSpan window) const;
  Events sent_by(ProcessId client, TimeSpan window) const;
  /// Events that their service lists as keeping clients from a lock.
  Events hindrances(TimeSpan window) const;
  /// The last such event up to `at` that satisfies `matches`, or nullptr.
  template <class Matches>
  const Fact* last(FactKind kind, TrueTime at, Matches matches) const {
    const Events all = events(kind, {TrueTime(), at});
    const auto found = std::find_if(all.rbegin(), all.rend(), [&](const Fact* fact) { return matches(*fact); });
    return found == all.rend() ? nullptr : *found;
  }

  const Hold* hold(AcquisitionId acquisition) const;
  /// The client's last acquisition of the lock that had begun, or had been granted, by `at`; or nullptr.
  const Hold* last_attempt(ProcessId client, Resource lock, TrueTime at) const;
  const Hold* last_grant(ProcessId client, Resource lock, TrueTime at) const;
  std::vector<const Hold*> holders(Resource lock, TimeSpan window) const { return holders_[lock.value].during(window); }

  std::vector<const KeyLease*> keys(Resource lock, TimeSpan window) const { return keys_[lock.value].during(window); }
  /// For each node, the last key up to `at` that stood for this acquisition.
  std::vector<const KeyLease*> keys_of(const Hold& hold, TrueTime at) const;
  /// The client whose key it is, also on a replica; none if the trace does not say.
  ProcessId owner_of(const KeyLease& key) const { return owners_[static_cast<std::size_t>(&key - story.keys.data())]; }
  /// When the service gave it the lock, which may be long before the client learned of it. Needs: granted.
  TrueTime taken_at(const Hold& hold) const;

  std::vector<const Condition*> conditions(TimeSpan window) const { return conditions_.during(window); }
  /// The last one of this kind that touches the window, or nullptr.
  const Condition* condition(ProcessId process, Condition::Trouble kind, TimeSpan window) const;
  bool is_down(ProcessId process, TrueTime at) const {
    return condition(process, Condition::Trouble::crashed, {at, at}) != nullptr;
  }
  /// Whether the lease lasts as long as a session. A user's lock that claims no expiry may still have a TTL.
  bool has_session(const Hold& hold) const;
  /// Whether a server ended this client's session at that instant for being idle.
  bool idled_out(ProcessId client, TrueTime at) const;
  Disturbance pause_of(ProcessId process, TimeSpan window) const;
  /// Between this client and the nodes; for no client, among the nodes.
  Disturbance network_fault(ProcessId client, TimeSpan window) const;
  /// Nodes that were down, paused, blocked, or cut off from each other.
  Disturbance server_fault(TimeSpan window) const;

  /// By how much the clock advanced more than true time.
  Duration clock_gain(ProcessId process, ClockKind clock, TimeSpan window) const;
  /// How far the wall clock was ahead of the others'.
  Duration clock_offset(ProcessId process, TrueTime at) const;
  /// Appends ", whose clock was 12 s ahead," if that clock was wrong, and says whether it was.
  bool add_clock_offset(ProcessId process, TrueTime at, Cause& cause) const;

 private:
  using ByClientAndLock = std::map<std::pair<ProcessId, Resource>, std::vector<const Hold*>>;

  void index_holds();
  void index_keys();

  std::vector<std::vector<const Fact*>> by_kind_, by_sender_;
  std::vector<const Fact*> hindrances_;
  std::map<AcquisitionId, const Hold*> holds_;
  ByClientAndLock attempts_, grants_;
  std::vector<SpanIndex<Hold>> holders_;   // by lock
  std::vector<SpanIndex<KeyLease>> keys_;  // by lock
  std::vector<ProcessId> owners_;          // as Story::keys
  SpanIndex<Condition> conditions_;
  SpanIndex<Cut> cuts_;
};

/// cause_overlap.cpp: why both had the lock at `at`. Needs: both were granted.
Cause cause_of_overlap(const CauseIndex& run, const Hold& one, const Hold& other, TrueTime at);
/// cause_key_loss.cpp: what took `first`'s keys away before their time, if anything did.
std::optional<Cause> cause_of_key_loss(const CauseIndex& run, const Hold& first, const Hold& second, TrueTime at);
/// cause_key_loss.cpp: `act.who` deleted, overwrote or renewed the key of `act.whom`.
Cause cause_of_foreign_act(const CauseIndex& run, Mechanism mechanism, Evidence act);
/// cause_stuck.cpp: why nobody acquired a lock that had no holder.
Cause cause_of_stuck_lock(const CauseIndex& run, const Violation& violation);

}  // namespace lockstep::exports
