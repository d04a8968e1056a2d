// The numbers of a sweep as its reports print them, computed from the tallies once for all reports.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <vector>

#include "lab/analysis/test_verdict.hpp"
#include "lab/report/plain_numbers.hpp"
#include "lab/sweep/engine/pooled.hpp"
#include "lab/sweep/engine/schedule.hpp"

namespace lockstep {

struct CheckFigures {
  std::uint64_t runs = 0;  ///< in which it found something
  std::uint64_t violations = 0;
  std::optional<Estimate> per_run;          ///< the probability that a run has any
  std::optional<Estimate> per_acquisition;  ///< violations per grant
  std::optional<Estimate> per_job;          ///< violations per job that was due; nothing without jobs
  std::optional<Estimate> per_hour;         ///< violations per simulated hour, for files
  std::vector<std::uint64_t> examples;      ///< replications
};

/// A number that was asked for.
struct NumberFigures {
  std::uint64_t runs = 0;           ///< that have it
  std::uint64_t holds = 0;          ///< in which its bound holds
  std::optional<Estimate> share;    ///< of all runs: those in which the bound holds; nothing without a bound
  std::optional<Estimate> mean;     ///< over the runs that have it; a time in ns, a share from 0 to 1
  std::optional<Pooled> pooled{};   ///< what tables and charts show

  /// "71.2 ms (68.1 to 74.3)", or "-".
  std::string words(MetricUnit unit) const;
};

struct PointFigures {
  std::uint64_t runs = 0;
  CheckTable<CheckFigures, hit_count> checks;  ///< and those of any_check and data_check
  std::vector<NumberFigures> numbers;  ///< in the order of the point's questions
  std::uint64_t acquisitions = 0, refusals = 0, jobs = 0;
  std::optional<double> latency_mean_ns;
  std::array<std::optional<std::int64_t>, 4> latency_ns;  ///< p50, p90, p99, max
  std::optional<double> throughput;                       ///< grants per simulated second
  std::optional<double> obtainable;  ///< 1 - share of the time in which a lock was wanted and nobody had it
  double wanted = 0;                 ///< share of the time in which somebody waited for a lock
  std::optional<double> fairness;    ///< mean of Jain's index
  std::optional<double> messages_per_acquisition;
  std::optional<double> in_vain;    ///< share of the requests
  std::optional<double> busiest;    ///< utilisation of the busiest server, 0 to 1
  std::vector<double> utilisation;  ///< of each
  std::uint64_t messages = 0, requests = 0, timeouts = 0;
  Finished finished = Finished::no;
  Decision decision = Decision::undecided;
  std::uint64_t digest = 0;
  std::uint64_t outcomes = 0;  ///< equal at points whose runs come out the same
  bool all_alike = false;  ///< several runs, and all came out the same
  analysis::Observations observed{};
  std::vector<std::uint64_t> unfired_faults{};
  AfterEnd after_end{};
  std::uint64_t unserved = 0;  ///< see Tally
  analysis::CaveatEvidence evidence{};
  CostTally costs{};

  /// The decision, unless a yes rests on identical runs.
  Decision answer() const { return decision == Decision::yes && all_alike ? Decision::undecided : decision; }
  bool is_overloaded() const { return evidence.queue_grows == true || costs.load.is_overloaded(); }
};

inline constexpr std::array<std::string_view, 4> latency_names = {"p50", "p90", "p99", "max"};

/// All but the numbers that were asked for, which `report_of` adds.
PointFigures figures_of(const SweepPlan& plan, const PointResult& result);

/// All that a report needs.
struct SweepReport {
  const SweepPlan& plan;
  const std::vector<SweepPoint>& points;
  std::vector<PointFigures> figures;
  std::string version;
  /// Why it is not complete, as a sentence; empty: it is.
  std::string incomplete;
  /// Of stored runs that this program cannot repeat: why not, in sentences; otherwise empty.
  std::string provenance = {};
  std::array<bool, check_slots> unrecorded = {};  ///< checks that the stored runs did not make; their zeros mean nothing
  bool settings_are_known = true;               ///< whether the points' scenarios are those that were run
  std::vector<JudgedExpectation> own_run{};     ///< what the file expects beside the sweep's runs
  analysis::TestRules rules{};

  /// Whether the check found anything at any point.
  bool seen(std::size_t check) const;
  /// Of all points together.
  analysis::Verdict verdict() const;
  /// Of one point, about the check that was asked for.
  analysis::Verdict verdict(std::size_t point) const;
};

SweepReport report_of(const SweepPlan& plan, const std::vector<SweepPoint>& points, const Schedule& schedule,
                      std::string version);

/// The checks that a report has numbers for, what matters most first: those that found something, the one that the rules
/// are about, and "data" and "any" when they say more than a single one.
std::vector<std::size_t> checks_to_show(const SweepReport& report);

/// "clopper-pearson" or "anytime": which interval the shares have.
std::string_view interval_name(const SweepPlan& plan);

}  // namespace lockstep
