// The entries of a run's account on which one violation depends. cause.hpp makes steps of them.
#pragma once

#include <set>

#include "lab/analysis/cause/cause.hpp"

namespace lockstep {

struct ViolationHistory {
  account::Selection entries;  ///< without faults
  account::Selection faults;
  account::Selection context;  ///< what explains those entries or follows from them; no mechanism depends on it
  /// Those of a violation of safety, in the order in which the service gave them the lock.
  std::vector<const Acquisition*> calls;
  std::set<ProcessId> principals;  ///< the clients whose steps are told one by one
};

/// For safety: what happened to the lock since its last clean state, and what the clients of the violation did in their
/// last attempts and since. For a wait: the answers that the waiters got, and the history of what refused them.
/// Its faults are all that hit those clients, a server or a link in that time.
/// `has_bystanders`: also the context, and the calls of other clients that got the lock meanwhile. No mechanism depends
/// on those.
ViolationHistory history_of(const account::Account& run, const Violation& violation, bool has_bystanders = true);

/// mechanism.cpp: the first one whose defining events are in the history.
Mechanism mechanism_in(const account::Account& run, const Violation& violation, const ViolationHistory& history);

/// mechanism.cpp: the change that took the lock from this holder before the violation; nullptr if none did.
const account::Entry* loss_of(const account::Account& run, const ViolationHistory& history, const Acquisition& holder);

/// cause.cpp: the steps of that history. `cause` has what the test of the faults has found. Each of its faults gets the
/// step of its `entries`, or one with its own text if it has none.
Cause cause_from(const account::Account& run, const Violation& violation, const ViolationHistory& history, Cause cause,
                 const std::vector<account::Selection>& entries);

/// Whether it is a fault of this process or of one of its links.
bool hits(const account::Entry& fault, ProcessId process);
/// Up to the end of the run, if it has no other. A clock stays wrong.
TimeSpan span_of(const account::Account& run, const account::Entry& fault);

}  // namespace lockstep
