// Whether good news about one schedule holds when its faults strike elsewhere and its clients come at other times.
// The search steps 2.5 % and twice the range of delays to the safe side (12.5 % if chance plays a part), rounds to two
// digits, and searches there. Where that fails, it bisects again.
#pragma once

#include <set>
#include "lab/search/explain/experiment.hpp"

namespace lockstep {

/// The index of the fault that "/faults/2/for" points into; SIZE_MAX for any other setting.
std::size_t fault_at(const std::string& pointer);

/// To two significant digits, in the direction of `safe`.
std::int64_t round_towards(std::int64_t value, std::int64_t safe);

/// Needs: its arguments outlive it.
class TimingSearch {
 public:
  static constexpr std::uint64_t events_of_run_max = 30'000;  ///< longer runs are not searched

  /// `needed`: the indices of the faults without which the failure does not happen.
  TimingSearch(const Scenario& scenario, const Failure& failure, const ExplainOptions& options, Experimenter& lab,
               std::vector<std::size_t> needed);

  /// False: the timing is fixed, or a run of this scenario is too long for a search.
  bool is_possible() const { return runs_max_ > 0; }
  std::uint64_t runs() const { return runs_; }
  std::uint64_t runs_max() const { return runs_max_; }
  /// The ranges of the last search.
  const std::string& timing() const { return timing_; }

  /// Searches with a remedy that helped, and lowers its effect to the worst that is found.
  void examine(Experiment& remedy);
  /// Sets `any_timing`. `change_to` sets the threshold's value, in steps.
  void examine(Threshold& threshold, const std::function<std::vector<Change>(std::int64_t)>& change_to);
  /// See Explanation::worse.
  std::optional<Failure> worse_failure();

  struct Found {
    SearchScope scope{};
    std::vector<std::pair<Failure, Scenario>> failures{};
    std::size_t moved_fault = SIZE_MAX;    // that the last of them has at another point, as its last fault
    bool has_independent_failure = false;  // which `failures` leaves out
  };

  /// The scenario as it is, and with each needed fault in turn at any point: aimed, then at random. It ends at the
  /// first violation of `checks`, or without any at the first run that still fails. `victims_of` keeps the targets of
  /// one fault.
  Found search(const Scenario& scenario, const CheckSet& checks, std::size_t victims_of = SIZE_MAX);

 private:
  /// Of a search without a remedy.
  const std::vector<Failure>& unchanged_failures();
  std::size_t faults_needed_for(Mechanism cause, const Scenario& scenario);
  void shift_link_faults(const Scenario& scenario, Found& found);
  bool is_same(const Failure& found) const;
  bool still_fails(const Failure& found, const Scenario& scenario) const;
  std::optional<Scenario> failing_variant(const Json& json, const std::vector<Change>& changes);
  bool climb(Scenario& failing, bool moves_last_fault, std::int64_t& fails, std::int64_t safe,
             const std::function<std::vector<Change>(std::int64_t)>& change_to);
  std::vector<Change> changes_for(std::vector<Change> changes, const Scenario& found) const;

  const Scenario& scenario_;
  const Failure& failure_;
  const ExplainOptions& options_;
  Experimenter& lab_;
  std::vector<std::size_t> needed_;
  std::optional<std::vector<Failure>> unchanged_failures_;
  std::optional<Failure> data_loss_;  // the first of those whose run loses data
  /// Other causes that fewer of the faults bring about. They say nothing about where this failure begins.
  std::set<Mechanism> independent_;
  CheckSet watched_;  // by the threshold that is examined
  std::uint64_t runs_max_ = 0, runs_ = 0;
  std::string timing_;
};

}  // namespace lockstep
