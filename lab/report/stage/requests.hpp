// The steps that tell a client's requests: what each did at its server, and what the client made of the reply.
#pragma once

#include <set>
#include <span>

#include "lab/report/stage/draft.hpp"

namespace lockstep::stage {

/// Adds to `told_facts` the clients' facts that the steps mention.
std::vector<Draft> request_steps(const Scope& scope, std::span<const exports::Exchange* const> requests,
                                 std::set<std::size_t>& told_facts);

}  // namespace lockstep::stage
