// The steps that tell a client's requests: what each did at its server, and what the client made of the reply.
#pragma once

#include <set>
#include <span>
#include <vector>

#include "sim/teach/stage/steps.hpp"

namespace lockstep::stage {

/// Adds to `told_facts` the clients' facts that the steps mention.
std::vector<Step> request_steps(const picture::Told& told, std::span<const exports::Exchange* const> requests,
                                std::set<std::size_t>& told_facts);

/// None: it is not known.
ProcessId owner_of_key(const picture::Told& told, const Fact& fact);
/// "Alice's key" for the key that the fact is about.
std::string key_text(const picture::Told& told, const Fact& fact);

}  // namespace lockstep::stage
