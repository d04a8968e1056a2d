// Which guessed inputs decide the advice: the advised option is estimated again with each guess changed.
#pragma once

#include <string>
#include <vector>

#include "extras/choose/advice.hpp"

namespace lockstep::choose {

struct DecidingGuess {
  std::string key;        ///< "downtime"
  std::string condition;  ///< "a crashed server is back in 100 ms"
  JobSystem system;       ///< with that condition
  Monthly doubled;
};

struct Sensitivity {
  /// Those with which the duplicates come to miss the target, double beyond it, or are no longer zero. The most first.
  std::vector<DecidingGuess> deciding;
  std::vector<std::string> untested;  ///< keys whose change could not be simulated
};

Sensitivity sensitivity_of(const JobSystem& system, const Findings& advised, TrialOptions options);

/// Adds those guesses to an answer as the line "Risk", and sets `sensitive`.
void add_sensitivity(const JobSystem& system, const TrialOptions& options, Advice& advice);

}  // namespace lockstep::choose
