// The parts of account.cpp. Each appends entries in any order of time, but those of one event in their own.
#pragma once

#include "lab/analysis/account/account.hpp"

namespace lockstep::account {

/// requests.cpp: requests, accesses of the store, and changes of keys.
void add_requests(const Account& run, std::vector<Entry>& entries);
/// clients.cpp: the calls of locks, their decisions, and the ends of leases.
void add_clients(const Account& run, std::vector<Entry>& entries);
/// world.cpp: faults, clocks, and groups of servers.
void add_world(const Account& run, std::vector<Entry>& entries);

/// With the time, process and acquisition of that event.
Entry entry_at(const Account& run, EntryKind kind, std::size_t fact);
/// Between two events: after those of its instant that are `is_after`, or else before them all.
Entry deadline_at(const Account& run, EntryKind kind, TrueTime at, bool is_after = false);

}  // namespace lockstep::account
