// Whether a workload was what its costs suppose: one that the lock keeps up with, and that lasts to the end.
#pragma once

#include "lab/scenario/cost/costs.hpp"

namespace lockstep::cost {

/// Of one run, or the sum of several.
struct Load {
  std::uint64_t runs = 0;
  std::uint64_t overloaded = 0, ended_early = 0;  ///< runs
  std::uint64_t acquires = 0, queued = 0, waiting_at_end = 0;
  std::uint64_t active_ms = 0;      ///< until the last activity of the runs that ended early
  std::uint64_t late_overlaps = 0;  ///< runs with two holders after the end of the trace
  /// Of arrivals: the queue after a quarter of the run, and the square of its change from then to the end.
  std::uint64_t waiting_at_quarter = 0, squared_growth = 0;
  std::uint64_t ended_in_outage = 0;  ///< runs

  std::uint64_t refused = 0;  ///< acquires
  /// Runs with two holders; without a grant for a tenth of their length; and of those, without an outage half as long.
  std::uint64_t overlapped = 0, stalled = 0, stalled_by_holder = 0;

  /// In most runs by themselves, or on average and by more than chance.
  bool is_overloaded() const;

  void add(const Costs& costs, const Run& run, const Scenario& scenario);
  void merge(const Load& other);
  friend bool operator==(const Load&, const Load&) = default;
};

}  // namespace lockstep::cost
