// Reads a system by its library's table: settings under their own names, their defaults, and their limits.
#pragma once

#include "extras/choose/job_system.hpp"

namespace lockstep::choose {

/// Needs: a known lock.
const LibraryTerms& terms_in(const JobSystem& system);

/// "forever", "never", "none" and the like, as a TTL.
bool says_forever(std::string_view text);

/// Sets the "lock" of `values` to the library that its "settings" point to, or asks which it is.
void recognise_library(Json& values, JobSystem& system);

/// Replaces the "settings" of `values` by the keys that say the same, and marks those as given.
void read_library_settings(Json& values, JobSystem& system, std::vector<Problem>& problems);

/// Gives the system its library's defaults, and the nearest values that the library accepts. Returns the values that
/// were replaced because the library throws on them; those that have no replacement go to `problems`.
std::vector<Problem> fit_to_library(JobSystem& system, std::vector<Problem>& problems);

}  // namespace lockstep::choose
