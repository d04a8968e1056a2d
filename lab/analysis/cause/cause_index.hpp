// What the cause_*.cpp files share: a run indexed by time, so that the cause of a violation costs no more than the
// events around it. Not part of the API; use cause.hpp.
#pragma once

#include <algorithm>
#include <map>

#include "lab/analysis/cause/cause.hpp"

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

/// A pause, slowdown, crash or fault of links. Processes that share one are listed together in its evidence.
struct InjectedFault {
  Evidence evidence;
  TimeSpan span;
  TrueTime recovered;                    ///< the end of the span, or of the election that the fault brought about
  const Condition* condition = nullptr;  ///< none for links
  std::span<const Cut::Link> links{};    ///< none for processes
  bool is_of_servers = false;            ///< of nodes or their monitors, or of links between them
  const Cut* cut = nullptr;              ///< none: it is no partition or stall

  bool is(Condition::Trouble kind) const { return condition != nullptr && condition->kind == kind; }
  bool hits(ProcessId process) const { return std::count(evidence.group.begin(), evidence.group.end(), process) > 0; }
};

/// A fault, and for how long it held up a client within some window.
struct Disturbance {
  Evidence evidence;
  Duration overlap{0};
  TimeSpan effect{};
  const InjectedFault* fault = nullptr;
  const Exchange* request = nullptr;  ///< the longest of those that it delayed or broke, if any

  explicit operator bool() const { return fault != nullptr; }
  bool is_pause() const {
    return request == nullptr && (fault->is(Condition::Trouble::stopped) || fault->is(Condition::Trouble::suspended));
  }
};
using Disturbances = std::vector<Disturbance>;

/// The one with the largest overlap.
Disturbance longest(const Disturbances& all);
bool names_fault(const Cause& cause);
/// Names a fault that the cause does not name yet. The first one goes to the front.
void add_fault(Cause& cause, const Evidence& fault, std::ptrdiff_t named_max = 4);
void add_faults(Cause& cause, const Disturbances& faults);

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
  /// The acquisition for which the client changed this key on the node at that instant, or nullptr if the trace does
  /// not say. Its lock may have another name than the key.
  const Hold* served_by(ProcessId client, ProcessId node, Resource key, TrueTime at) const;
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
  /// Those that the client had outstanding within the window.
  std::vector<const Exchange*> requests(ProcessId client, TimeSpan window) const {
    return requests_[client.value].during(window);
  }
  const Trip& trip_of(const Exchange& request) const { return story.trips[request.trip]; }
  /// Whether a reply with a result reached the client while it waited for one.
  bool is_answered(const Exchange& request) const;
  /// How many nodes the client asked at once for this acquisition; 0 unless the lock needs a quorum.
  std::int64_t nodes_asked(const Hold& hold) const;
  std::int64_t node_count() const { return node_count_; }
  /// Whether the nodes replicate to each other.
  bool is_replicated() const { return is_replicated_; }

  // cause_faults.cpp
  /// Evidence::fault counts these from 1, and then the clocks.
  std::span<const InjectedFault> faults() const { return faults_; }
  std::size_t clock_number(ProcessId process) const { return faults_.size() + process.value; }
  /// A fault of one client's links is told as that client's.
  Evidence evidence_of(const InjectedFault& fault) const;
  /// The client's pauses and slowdowns, and the faults that delayed or broke its requests.
  Disturbances delays_of(ProcessId client, TimeSpan window) const;
  /// The faults that delayed or broke this request.
  Disturbances delays_of(const Exchange& request) const;
  /// The longest pause.
  Disturbance pause_of(ProcessId process, TimeSpan window) const;
  /// The longest between this client and the nodes, whether or not it touched a request.
  Disturbance network_fault(ProcessId client, TimeSpan window) const;
  /// All faults of servers, or of links between them, from which the service had not recovered.
  Disturbances server_faults(TimeSpan window) const;
  Disturbance server_fault(TimeSpan window) const { return longest(server_faults(window)); }
  /// The faults after which another node became master (`kind` role_changed) or leader (elected) within the window.
  Disturbances failovers(FactKind kind, TimeSpan window) const;
  /// A crash in the given words, which have gaps for {who}, {at}, {whom}, and {detail}: "crashed" or "shut down".
  Evidence crash_as(const Condition& crash, std::string_view pattern, ProcessId whom = {}) const;
  /// The steps and the drift by which a clock gained (`sign` 1) or lost (-1) more than `noise`.
  std::vector<Evidence> clock_faults(ProcessId process, ClockKind clock, TimeSpan window, int sign,
                                     Duration noise) const;
  /// How far the wall clock was off, in the given words, which have gaps for {who} and {length}.
  Evidence offset_as(ProcessId process, TrueTime at, std::string_view pattern) const;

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
  void index_faults();
  bool affects(const InjectedFault& fault, const Exchange& request) const;
  bool is_of_monitors(const InjectedFault& fault) const {
    return fault.condition != nullptr && has_role(fault.condition->process, Role::monitor);
  }

  std::vector<std::vector<const Fact*>> by_kind_, by_sender_;
  std::vector<const Fact*> hindrances_;
  std::map<AcquisitionId, const Hold*> holds_;
  ByClientAndLock attempts_, grants_;
  std::vector<SpanIndex<Hold>> holders_;   // by lock
  std::vector<SpanIndex<KeyLease>> keys_;  // by lock
  std::vector<ProcessId> owners_;          // as Story::keys
  SpanIndex<Condition> conditions_;
  std::vector<SpanIndex<Exchange>> requests_;  // by client
  std::vector<InjectedFault> faults_;
  SpanIndex<InjectedFault> faults_by_time_;
  std::int64_t node_count_ = 0;
  bool is_replicated_ = false;
};

/// cause.cpp: `cause_of`.
Cause traced_cause(const CauseIndex& run, const Violation& violation);
/// cause_overlap.cpp: why both had the lock at `at`. Needs: both were granted.
Cause cause_of_overlap(const CauseIndex& run, const Hold& one, const Hold& other, TrueTime at);
/// cause_key_loss.cpp: what took `first`'s keys away before their time, if anything did.
std::optional<Cause> cause_of_key_loss(const CauseIndex& run, const Hold& first, const Hold& second, TrueTime at);
/// cause_key_loss.cpp: `act.who` deleted, overwrote or renewed the key of `act.whom`.
Cause cause_of_foreign_act(const CauseIndex& run, Mechanism mechanism, Evidence act);
/// cause_contributing.cpp: names the faults that made a holder lose its keys before `at`, or stay until then.
void add_faults_of_holder(const CauseIndex& run, const Hold& hold, TrueTime at, Cause& cause);
/// cause_contributing.cpp: names the faults that broke this acquisition's requests, keys or client up to `until`.
void add_faults_of_attempt(const CauseIndex& run, const Hold& hold, TrueTime until, Cause& cause);
/// cause_contributing.cpp: names the faults that let `holder` take the lock ahead of a rival that had asked first.
void add_faults_of_rival(const CauseIndex& run, const Hold& holder, const Hold& rival, Cause& cause);
/// cause_tokens.cpp: why a later grant got no larger fencing token.
std::optional<Cause> cause_of_token_order(const CauseIndex& run, const Violation& violation);
/// cause_tokens.cpp: says so if `next` overwrote a fenced write of `stale` because it had read without a fence.
void add_unfenced_read(const CauseIndex& run, const Hold& stale, const Hold& next, Cause& cause);
/// cause_orphan.cpp: why a key remained throughout most of `wait` without a holder.
Cause cause_of_orphan(const CauseIndex& run, const KeyLease& key, TimeSpan wait);
/// cause_words.cpp: whether a key remains without a holder.
bool leaves_orphan(Mechanism mechanism);
/// cause_stuck.cpp: why nobody acquired a lock that had no holder.
Cause cause_of_stuck_lock(const CauseIndex& run, const Violation& violation);

}  // namespace lockstep::exports
