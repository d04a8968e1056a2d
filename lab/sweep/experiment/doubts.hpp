// When a share of runs says nothing about the lock, because the runs could not show the violation. An answer that
// compares points must say that first, or it reports an improvement that is none.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "lab/sweep/engine/figures.hpp"

namespace lockstep::experiment {

/// Why the runs of a point show too little; from the most specific reason to the least.
enum class Doubt : std::uint8_t { ends_too_soon, unfired_fault, not_exercised, none };

/// The check that the answer of a sweep or a comparison is about. Where there are jobs, that is whether they ran twice.
std::size_t answered_check(const SweepReport& report);

/// Whether a run of the point could have violated the check. Otherwise its count of 0 is no evidence.
bool is_exercised(const SweepReport& report, std::size_t point, std::size_t hit);

/// The point's answer to the claim of the plan. Runs that did not exercise its check decide nothing.
Decision decision_at(const SweepReport& report, std::size_t point);

/// Needs: the report outlives this.
class Doubts {
 public:
  explicit Doubts(const SweepReport& report);

  /// About the share of the point's runs that violate the check.
  Doubt at(std::size_t point, std::size_t hit) const;
  /// The points without one.
  std::vector<std::size_t> trusted(std::size_t hit) const;

  /// "with TTL 5s"; empty for the only point.
  using Where = std::function<std::string(const std::vector<std::size_t>& points)>;
  /// What an answer about the check begins with: "No verdict with TTL 5s, since ...". Empty if there is no doubt.
  /// About all points, or `only` one.
  std::string opening(std::size_t hit, const Where& where, std::optional<std::size_t> only = {}) const;

 private:
  bool misses_violations(std::size_t point, std::size_t hit) const;
  bool lacks_fault(std::size_t point, std::size_t hit) const;
  std::string reason(Doubt doubt, std::size_t point, std::size_t hit) const;

  const SweepReport& report_;
  std::uint64_t longer_ns_ = 0;                    // a duration that shows what the runs of any point miss
  std::vector<std::vector<std::string>> unfired_;  // by point: the texts of its caveats about such faults
};

}  // namespace lockstep::experiment
