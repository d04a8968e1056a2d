// The shortest explanation of a violation.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "lab/analysis/index/causality.hpp"
#include "lab/report/telling/told.hpp"
#include "viz/story/picture_names.hpp"

namespace lockstep::viz {

/// One link of an explanation.
struct Reason {
  std::size_t fact = 0;
  bool is_causal = true;  ///< happens before the violation; false: it made it possible without a message
  std::string text;
};

/// Why the violation came about, from the first thing that matters to the fact that completes it: the shortest causal
/// chain from the grant of whom it is about, and what befell that client, its keys and its clocks meanwhile.
std::vector<Reason> explain_violation(const Told& told, const Causality& causality, const Violation& violation);

}  // namespace lockstep::viz
