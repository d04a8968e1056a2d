// The costs of many runs of one point, as whole numbers that add up in any order.
//
// The acquires of one run depend on each other, so an interval must treat runs as the independent units. Keeping each
// run would take memory without bound, so runs are dealt into a few groups by their number, and the groups are the
// units. All points use the same seeds, so their groups are paired.
#pragma once

#include <string>
#include <vector>

#include "lab/scenario/cost/load.hpp"
#include "lab/sweep/engine/question.hpp"

namespace lockstep {

inline constexpr std::size_t run_groups = 20;
/// A figure over time shades so many of the scenario's faults.
inline constexpr std::size_t shaded_faults_max = 8;

/// What the figures of an experiment need beyond its metrics.
struct FigureNeeds {
  std::vector<std::string> over_time{};  ///< metrics
  bool wait_distribution = false, grants_per_client = false;

  bool any() const { return !over_time.empty() || wait_distribution || grants_per_client; }
};

/// For the variance of a quotient whose parts come in pairs, one from each run.
struct QuotientSums {
  Wide part = 0, whole = 0, part_squared = 0, product = 0, whole_squared = 0;

  void add(const cost::Quotient& one);
  void merge(const QuotientSums& other);
  friend bool operator==(const QuotientSums&, const QuotientSums&) = default;
};

struct QuestionSums {
  std::vector<cost::Quotient> groups;  ///< of a metric that is no quotient: the sum of its values, and their number
  std::int64_t largest = INT64_MIN;
  std::uint64_t lower_bounds = 0;  ///< runs in which it is only a lower bound
  friend bool operator==(const QuestionSums&, const QuestionSums&) = default;
};

struct BinSums {
  QuotientSums sums;
  cost::SparseHistogram waits;
  friend bool operator==(const BinSums&, const BinSums&) = default;
};

/// A client, or in a population the one with the `rank`-th most grants of each run. Averaging by name would hide that
/// another one hogs the lock in each run.
struct ClientRank {
  std::string name;  ///< of the client or population
  std::size_t first = 0, count = 1, rank = 0;
};
/// Of a large population, evenly spaced ones. None for endless arrivals.
std::vector<ClientRank> client_ranks(const Scenario& scenario);

/// When the scenario's faults were in force in one run.
class FaultBins {
 public:
  explicit FaultBins(Duration length) : length_(length) {}
  void add(const FaultOccurrence& occurrence, FaultKind kind);
  bool has(std::size_t fault, std::size_t bin) const { return bins_[fault][bin]; }

 private:
  Duration length_;
  std::array<std::array<bool, cost::time_bins>, shaded_faults_max> bins_{};
};

struct CostTally {
  std::vector<QuestionSums> questions;  ///< in the order of the point's; empty in journals before 0.8.0
  /// By group. The waits that ended with a grant, and the unfinished ones with their lengths so far.
  std::vector<cost::SparseHistogram> waits;
  cost::SparseHistogram granted;
  std::uint64_t unfinished = 0, measured = 0;  ///< acquires
  cost::Load load;
  std::vector<std::vector<BinSums>> over_time;     ///< in the order of the needs
  std::vector<std::vector<std::uint64_t>> faults;  ///< by fault and time bin: the runs in which it was in force
  std::vector<QuotientSums> clients;               ///< in the order of client_ranks()

  /// `costs` may be null if no question is about them.
  void add(const std::vector<NumberQuestion>& asked, const std::vector<FoundNumber>& found, const cost::Costs* costs,
           bool keeps_waits, std::uint64_t replication);
  void add_figures(const FigureNeeds& needs, const cost::Costs& costs, const FaultBins& in_force,
                   const Scenario& scenario);
  void merge(const CostTally& other);

  friend bool operator==(const CostTally&, const CostTally&) = default;
};

}  // namespace lockstep
