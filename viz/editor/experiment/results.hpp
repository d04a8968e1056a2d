// An experiment's results so far. The runs are those of `lockstep sweep`, done beside the frames.
#pragma once

#include <memory>
#include <string>

#include "lab/sweep/engine/experiment.hpp"
#include "lab/sweep/engine/figures.hpp"
#include "viz/rerun/latest.hpp"

namespace lockstep::viz {

struct ExperimentResults {
  std::shared_ptr<const PlannedExperiment> planned;  ///< the report refers to it
  SweepReport report;
  std::uint64_t runs_done = 0, runs_planned = 0;
};
using ResultsPtr = std::shared_ptr<const ExperimentResults>;

class ExperimentRunner {
 public:
  void start(Json values, std::string file, LockCommand command = {});
  /// The results so far stay.
  void stop();
  void pump();
  bool is_busy() const { return is_busy_; }
  bool is_complete() const { return state_.results && state_.results->report.incomplete.empty(); }

  /// Null until the experiment is planned, and if it has problems.
  const ResultsPtr& results() const { return state_.results; }
  const std::string& problems() const { return state_.problems; }

 private:
  struct State {
    ResultsPtr results{};
    std::string problems{};
  };
  static void run_all(const std::shared_ptr<const PlannedExperiment>& planned, Latest<State>::Desk& desk);

  State state_;
  bool is_busy_ = false;
  Latest<State> worker_;
};

}  // namespace lockstep::viz
