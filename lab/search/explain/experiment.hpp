// Runs a changed scenario and judges what became of one failure.
#pragma once

#include <mutex>

#include "lab/search/explain/explain.hpp"

namespace lockstep {

/// Needs: its arguments outlive it.
class Experimenter {
 public:
  Experimenter(const Scenario& scenario, const Failure& failure, const ExplainOptions& options);

  const Json& source() const { return source_; }
  const Run& baseline() const { return baseline_; }
  std::uint64_t runs() const { return runs_; }
  bool is_stopped() const { return is_stopped_; }
  /// Asks the caller, on any thread.
  bool should_stop();
  /// By the failure that is explained. A stale write alone need not lose any.
  bool has_lost_data() const;
  /// Whether the unchanged run has this failure beside the one that is explained.
  bool is_other_original(const Failure& failure) const;

  /// `changes`, and further ones that lead from there to the scenario that a search has found.
  std::vector<Change> changes_for(std::vector<Change> changes, const Scenario& found) const;

  // These give nothing if the reader rejects the changes, the run exceeds a limit, or the caller has asked to stop.

  std::optional<Scenario> changed(const std::vector<Change>& changes) const;
  std::optional<Run> try_run(const Scenario& scenario);
  /// Whether one of these checks is still violated, other than by another failure of the original run.
  std::optional<bool> still_fails(const std::vector<Change>& changes, const CheckSet& checks);
  /// Fills in the effect.
  std::optional<Experiment> observe(Experiment experiment) { return perform(std::move(experiment), false); }
  /// The same, but an improvement counts only if the changed run still puts the lock to the test. Gives nothing for
  /// changes that leave the scenario as it is.
  std::optional<Experiment> challenge(Experiment experiment) { return perform(std::move(experiment), true); }

 private:
  std::optional<Experiment> perform(Experiment experiment, bool is_sceptical);
  Effect effect_in(const Run& run) const;
  bool misses_a_fault(const Scenario& scenario, const Run& run) const;
  bool abandons_work(const Scenario& scenario, const Run& run);
  bool is_coincidence(const Scenario& scenario, const Experiment& experiment) const;
  void check_later_pause(Experiment& experiment);
  void check_longer_run(const Scenario& scenario, Experiment& experiment);

  const Scenario& scenario_;
  const Failure& failure_;
  const ExplainOptions& options_;
  Json source_;
  std::optional<Run> own_baseline_;
  const Run& baseline_;
  std::vector<Failure> originals_;
  bool has_breach_;  // then one bug may show as several mechanisms
  std::uint64_t runs_ = 1;
  std::mutex asking_;
  bool is_stopped_ = false;
};

}  // namespace lockstep
