// A minimal counterexample fails by microseconds, and real processes are late by milliseconds. So its lengths and times
// are moved away from where the simulation's result changes.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "lab/scenario/run.hpp"

namespace lockstep::confirm {

struct Widened {
  Scenario scenario;                      ///< has the same violations and the same order of grants
  std::vector<std::string> changes;       ///< a phrase each
  std::optional<Duration> narrow_room{};  ///< of a failure that is still within the jitter
};

/// Of a scenario without a violation only the clients' starts are moved, so that they keep their order.
Widened widen(const Scenario& scenario);

}  // namespace lockstep::confirm
