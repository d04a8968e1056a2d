// The account of a run: everything that happened to its locks, derived once from the trace. Causes, the narration and
// the stage select entries from it, and vocabulary.hpp words them.
#pragma once

#include <mutex>
#include <span>
#include <vector>

#include "lab/analysis/account/entry.hpp"
#include "lab/analysis/index/narrator.hpp"
#include "sim/service/words.hpp"

namespace lockstep::account {

/// In the order of the account.
using Selection = std::vector<const Entry*>;

class Account {
 public:
  /// Linear in the trace. Needs: all that it is given outlives it. `bounds`: those that the violations were found with.
  Account(const Trace& of, const History& its_history, const exports::Story& its_story,
          std::span<const Violation> its_violations, const Bounds& bounds);
  Account(const Account&) = delete;
  Account& operator=(const Account&) = delete;

  const Trace& trace;
  const History& history;
  const exports::Story& story;
  const std::span<const Violation> violations;
  const ServiceWords& service;
  const RecordWords& record;

  /// In order of time.
  std::span<const Entry> entries() const { return entries_; }
  /// Those with this subject. Without one: the jobs that are due.
  const Selection& of_process(ProcessId process) const { return by_process_[process.value]; }
  /// Its grants, and the changes of its keys: those that the requests for it write, whatever their names.
  const Selection& of_lock(Resource lock) const { return by_lock_[lock.value]; }
  /// Faults, their ends, and what happens in groups of servers.
  const Selection& of_world() const { return world_; }
  const Entry& entry_of(const Violation& violation) const;
  /// What its server has done with it at last; nullptr if it has done nothing.
  const Entry* answer_to(const exports::Exchange& request) const {
    return answers_[static_cast<std::size_t>(&request - story.exchanges.data())];
  }
  /// The first entry of the oldest key of this lock that exists just before `entry`; without one, `entry` itself.
  const Entry& since_clean_state(Resource lock, const Entry& entry) const;

  const Fact& fact_of(const Entry& entry) const { return trace.facts()[entry.fact]; }
  /// Needs: a request.
  const exports::Trip& request_of(const Entry& entry) const { return story.trips[entry.exchange->trip]; }
  /// A user's lock or a real library has sent it, so its command and its reply have a text.
  bool is_scripted(const Entry& entry) const;
  /// It is meant to take the lock.
  bool is_lock_request(const Entry& entry) const;
  bool has_role(ProcessId process, Role role) const { return process && trace.role_of(process) == role; }
  /// For the words that a service has for its own events. Made by the first call.
  const exports::Narrator& narrator() const;
  bool has_leader() const { return service.expiry == RecordExpiry::by_leader; }

 private:
  void index();

  std::vector<Entry> entries_;
  std::vector<Selection> by_process_, by_lock_;
  std::vector<Selection> oldest_keys_;  // as by_lock_: after each entry, the first entry of the oldest key, if any
  Selection world_, of_violations_, answers_;
  mutable std::once_flag makes_narrator_;
  mutable std::optional<exports::Narrator> narrator_;
};

/// Whether the fault finds its subject there.
bool is_in_critical_section(const Account& run, const Entry& fault);

/// Those within the span, with both its ends.
std::span<const Entry* const> during(const Selection& entries, TimeSpan span);

/// The first moment at which the violation is one.
Moment onset_of(const Trace& trace, const History& history, const Bounds& bounds, const Violation& violation);

}  // namespace lockstep::account
