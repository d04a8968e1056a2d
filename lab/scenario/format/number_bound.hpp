// Bounds on a run's numbers as people write them, such as ">= 2" and "> 50ms".
#pragma once

#include <optional>
#include <string>

#include "lab/scenario/format/vocabulary.hpp"

namespace lockstep {

struct ParsedBound {
  std::optional<NumberExpectation> bound;
  std::string suggestion;  ///< such as "> 10s" for "> 10 sec"
};

/// `text` is what stands behind the metric's name.
ParsedBound parse_bound(const std::string& metric, MetricUnit unit, std::string text);

/// "a comparison with a duration, such as "> 10s"": what messages expect.
std::string a_bound(MetricUnit unit);

/// Whether a number that was found is as the bound wants it; a duration in nanoseconds.
bool holds(const NumberExpectation& bound, double found);

}  // namespace lockstep
