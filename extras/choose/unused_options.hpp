// The options of a system that its simulation would not follow.
#pragma once

#include <vector>

#include "extras/choose/job_system.hpp"

namespace lockstep::choose {

/// `asked`: the system as it was given, before its TTL and renewal were fitted to the lock. Needs: a known lock.
std::vector<Problem> unused_options(const JobSystem& asked, const JobSystem& system);

/// What the sentence about a value begins with that makes the library throw.
inline constexpr std::string_view rejected = "is rejected: ";

/// Whether the answer without this option would be about a safer system than the user's. The other unused options
/// are only named in the answer, since earlier releases accepted them.
bool must_refuse(const JobSystem& system, const Problem& unused);

}  // namespace lockstep::choose
