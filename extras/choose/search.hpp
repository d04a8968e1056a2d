// Which options to try. Safety is bought with recovery time, so the lock in use is tried with longer and longer TTLs,
// with and without renewal, until it meets the target. Every other lock then gets the TTL with which it recovers as
// quickly.
#pragma once

#include "extras/choose/trials.hpp"

namespace lockstep::choose {

/// The option in use comes first. Progress is counted in options.
/// Errors: as try_options().
Tried search(const JobSystem& system, const TrialOptions& options);

}  // namespace lockstep::choose
