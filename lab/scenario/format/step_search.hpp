// Looks for a step in a client's program.
#pragma once

#include <algorithm>
#include <vector>

#include "lab/scenario/format/scenario.hpp"

namespace lockstep {

/// Whether such a step is among them, also in a loop.
template <class Predicate>
bool any_step(const std::vector<Step>& steps, const Predicate& is_it) {
  return std::any_of(steps.begin(), steps.end(),
                     [&is_it](const Step& step) { return is_it(step) || any_step(step.body, is_it); });
}

/// Whether a loop goes on to the end of the run.
inline bool is_endless(const std::vector<Step>& steps) {
  return any_step(steps, [](const Step& step) { return step.kind == StepKind::loop && !step.times; });
}

}  // namespace lockstep
