// The events of a cause that are the same for a lock of any design: grants, and the lives of keys.
#pragma once

#include "lab/analysis/cause/cause_index.hpp"

namespace lockstep::exports {

/// Adds both grants, and how their keys had ended by the later one, in order of time. Needs: both were granted.
void add_events_of_holders(const CauseIndex& run, const Hold& one, const Hold& other, Cause& cause);

/// "no attempt by bob succeeded from ... to ..."
Evidence failed_attempts_of(const Violation& wait);
/// Adds the key that was there for the longest part of the wait, unless that is less than a tenth.
void add_longest_key(const CauseIndex& run, const Violation& wait, Cause& cause);

/// The holder's keys that had ended by `at`. Of a replicated key, only the first copy to expire or be deleted.
std::vector<const KeyLease*> ended_keys(const CauseIndex& run, const Hold& hold, TrueTime at);
/// An earlier holder's deletion of a key that has this holder's owner token, or nullptr. For shared locks, which have
/// no key for each holder.
const Fact* foreign_deletion(const CauseIndex& run, const Hold& hold, TrueTime at);

}  // namespace lockstep::exports
