// Settings that cannot do what they seem to, in sentences: what somebody would wonder about who saw them at work.
#pragma once

#include <string>
#include <vector>

#include "lab/sweep/engine/figures.hpp"

namespace lockstep {

/// What can be said before anything has run.
std::vector<std::string> warnings_about(const Scenario& scenario);

/// The same for the points of a sweep, and what their runs show: a lock that is always wanted, a parameter that changes
/// nothing. Each sentence once.
std::vector<std::string> warnings_about(const SweepReport& report);
/// The answer, after a sentence on an expectation that failed or was not tested.
std::string after_verdict(const SweepReport& report, const std::string& answer);

/// When `wanted` is the share of the time in which somebody waited for the lock; empty when that is no reason to warn.
std::string warning_about_full_lock(double wanted, double grants_per_run);

}  // namespace lockstep
