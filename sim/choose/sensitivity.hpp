// Which guessed inputs decide the advice: the advised option is estimated again with each guess changed.
#pragma once

#include <string>
#include <vector>

#include "sim/choose/advice.hpp"

namespace lockstep::choose {

struct DecidingGuess {
  std::string key;        ///< "downtime"
  std::string condition;  ///< "a crashed server is back in 100 ms"
  JobSystem system;       ///< with that condition
  Monthly doubled;
  /// Of a guess about the system's structure: what was assumed, with the flag that says so.
  std::string assumed{};
};

struct Sensitivity {
  /// Those with which the duplicates double and miss the target, or are no longer zero. The most duplicates first.
  std::vector<DecidingGuess> deciding;
  std::vector<std::string> untested;  ///< keys whose change could not be simulated
};

Sensitivity sensitivity_of(const JobSystem& system, const Findings& advised, TrialOptions options);

/// Adds the structure that it assumes to an answer's change, and the sizes as the line "Risk". Sets `sensitive`.
void add_sensitivity(const JobSystem& system, const TrialOptions& options, Advice& advice);

}  // namespace lockstep::choose
