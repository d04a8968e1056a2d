// Where a real run leaves its simulation. Times and messages always differ, so only what the programs see counts.
#pragma once

#include <string>

#include "sim/trace/trace.hpp"

namespace lockstep::real {

/// A sentence about the first grant, refusal, release or write that the runs do not have in common, or not in the same
/// order; or that there is none. Clients that share no lock or register may overtake each other.
std::string parting_of(const Trace& simulated, const Trace& real);
/// The same as a phrase, or empty. It also counts an event that comes at times more than `tolerance` apart.
std::string first_difference(const Trace& simulated, const Trace& real, Duration tolerance = Duration::max());

}  // namespace lockstep::real
