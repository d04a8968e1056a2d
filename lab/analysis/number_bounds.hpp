// The value by which a bound on a metric is judged, in every command.
#pragma once

#include "lab/analysis/metrics.hpp"

namespace lockstep::analysis {

struct JudgedNumber {
  std::optional<std::int64_t> value;  ///< nothing: the run has no such metric
  bool holds = false;
  bool counts_unfinished =
      false;  ///< waits that a crash or the end interrupted decide it, and `value` is a lower bound
};

/// The metric of acquire latency counts only grants. For a bound, a wait that is unfinished counts with its length so
/// far.
JudgedNumber judge_bound(const NumberExpectation& bound, const Metrics& metrics);

}  // namespace lockstep::analysis
