// Settings that cannot do what they seem to, in sentences: what somebody would wonder about who saw them at work.
#pragma once

#include <string>
#include <vector>

#include "lab/sweep/engine/figures.hpp"

namespace lockstep {

/// Of the points' settings, and of what their runs show: a lock that is always wanted, a parameter that changes nothing.
/// Each sentence once.
std::vector<std::string> warnings_about(const SweepReport& report);
/// The findings, after a sentence on the points whose runs could not show a violation.
std::string answer_of(const SweepReport& report);
/// The answer, after a sentence on an expectation that failed or was not tested.
std::string after_verdict(const SweepReport& report, const std::string& answer);

}  // namespace lockstep
