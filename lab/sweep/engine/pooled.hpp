// A metric's estimate over all runs of a point, with an interval whose independent units are the runs.
// lab/sweep/README.md names the methods.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "lab/report/plain_numbers.hpp"
#include "lab/sweep/engine/tally.hpp"

namespace lockstep {

struct Pooled {
  double value = 0;  ///< a time in ns, a share from 0 to 1
  /// Nothing: it is a maximum, there is one run, all runs agree on something that is no count, or more runs are needed.
  std::optional<Interval> interval{};
  bool is_lower_bound = false;
  std::string_view method{};  ///< "mean over runs", "of all waits"
  /// What each group of runs adds to the estimate's error; their sum is 0. Empty: it is no smooth function of them.
  std::vector<double> influence{};
  double resolution = 0;  ///< so far may the histogram have moved the value
  bool is_mean_of_runs = false;
  bool is_share_of_acquires = false;
  /// Not 0: a few runs carry the tail, so an interval would mostly miss. It needs at least so many runs.
  std::uint64_t runs_needed = 0;

  /// With an interval of no width where there is none.
  Estimate estimate() const { return {value, interval.value_or(Interval{value, value})}; }
};

/// "needs at least 310 runs".
std::string runs_needed_words(const Pooled& pooled);

/// Of the question with this index. Nothing: no run has the metric.
std::optional<Pooled> pooled_of(const NumberQuestion& question, std::size_t index, const Tally& tally,
                                double confidence);

/// `one` minus `other`, of points with the same seeds. It has an interval if both have several runs and influences.
Pooled paired_difference(const Pooled& one, const Pooled& other, double confidence);

/// `unit`: of the quotient of the sums. Nothing: its divisor is 0.
std::optional<Estimate> estimate_of_sums(const QuotientSums& sums, std::uint64_t runs, double unit, double confidence);

/// The share of the waits that are in this bucket of the histograms or below it.
Estimate share_of_waits(const CostTally& tally, std::size_t bucket, std::uint64_t runs, double confidence);

}  // namespace lockstep
