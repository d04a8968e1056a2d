// What the files of the vocabulary share.
#pragma once

#include <fmt/format.h>

#include "lab/analysis/account/vocabulary.hpp"

namespace lockstep::account {

/// Needs: a pattern that begins with a lower-case word, or with a gap for a name.
template <class... Values>
Clause say(std::string_view pattern, const Values&... values) {
  return {fmt::format(fmt::runtime(pattern), values...), pattern.front() == '{'};
}

/// request_words.cpp: "alice's key"; without an owner, "the key". It has its name unless it is that of the only lock.
std::size_t node_count(const Account& run);
/// "A, B and C", "all 5 nodes"
std::string servers_of(const Account& run, const Part& part);
std::string record_of(const Account& run, ProcessId owner, Resource key);
/// request_words.cpp: what follows the name of the command, as in "creates the key with a TTL of 10 s".
std::string effect_of(const Account& run, const Part& request, bool is_brief);
/// request_words.cpp: of a change without a request, and of an access of the store.
Clause change_clause(const Account& run, const Part& part, bool names_servers);
Clause access_clause(const Account& run, const Part& part);

/// world_words.cpp: of a fault, its end, or an event of a group of servers.
Clause world_clause(const Account& run, const Part& part, Viewpoint viewpoint);
std::string world_label(const Account& run, const Part& part);

}  // namespace lockstep::account
