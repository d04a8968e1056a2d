// Effect, as fencing is meant to prevent it: did a stale write get in, and do tokens only grow?
// Source: Kleppmann, "How to do distributed locking" (2016).
#pragma once

#include "sim/check/history.hpp"
#include "sim/check/verdict.hpp"

namespace lockstep {

/// Appends one violation per write that the store accepted under an acquisition after another client had
/// been granted the same lock later (in true time) than that acquisition was.
///
/// A plain write outside any lock counts as one under its client's last acquisition of the lock that protects the
/// register, once that is released: of people who commit after they unlock. A lock protects what its holders read and
/// write. Other writes without a granted acquisition are not judged, and a raised fence is no write.
void check_stale_write(const Trace& trace, const History& history, std::vector<Violation>& violations);

/// Appends one violation per grant whose fencing token is not larger than one granted before for the same lock.
/// Grants are in the order in which the service made them, however late their clients read the replies.
void check_token_order(const Trace& trace, const History& history, std::vector<Violation>& violations);

/// The first request that a store rejected although it had seen no higher token, so only because another client had
/// shown the same one. nullptr: a store that rejects only lower tokens would have done the same in this run.
const Fact* rejection_of_equal_token(const Trace& trace);

}  // namespace lockstep
