// What the clients' programs do. A simulated and a real run have these facts in common.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "sim/trace/trace.hpp"

namespace lockstep::confirm {

/// A client enters another phase of an acquisition.
inline bool is_phase_change(const Fact& fact) {
  return fact.kind == FactKind::acquire_started || fact.kind == FactKind::granted || fact.kind == FactKind::refused ||
         fact.kind == FactKind::release_started || fact.kind == FactKind::released;
}

inline bool is_store_access(const Fact& fact) {
  return fact.kind == FactKind::store_read || fact.kind == FactKind::store_written ||
         fact.kind == FactKind::store_rejected;
}

/// Lockstep's name for the owner token of an acquisition. Tokens that differ by one would look like a counter.
inline OwnerToken owner_token_of(AcquisitionId acquisition) {
  return OwnerToken(2 * std::uint64_t{acquisition.value} + 1);
}

template <class Predicate>
std::size_t count_facts(const Trace& trace, Predicate is_counted) {
  return static_cast<std::size_t>(std::count_if(trace.facts().begin(), trace.facts().end(), is_counted));
}

/// Whether the same fact is recorded in a real run, by the same code.
bool is_recorded_alike(const Trace& trace, const Fact& fact);

/// The clients in the order of their grants, up to this time.
std::vector<ProcessId> order_of_grants(const Trace& trace, TrueTime until = TrueTime::max());

/// Keys of locks are set and releases return, but none deletes a key.
bool leaves_keys(const Trace& trace);

/// Without a violation a lock can still fail its users. A phrase for what the real one never manages, though the
/// simulated one does; empty: there is nothing.
std::string shortfall_of(const Trace& simulated, const Trace& real);

}  // namespace lockstep::confirm
