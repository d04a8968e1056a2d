// An experiment is a sweep whose plan is in the scenario's file. It is run, recorded and shared like any other.
#pragma once

#include "lab/sweep/engine/plan.hpp"

namespace lockstep {

inline bool has_experiment(const Json& values) { return values.contains("experiment"); }

struct PlannedExperiment {
  SweepPlan plan;
  std::vector<SweepPoint> points;     ///< by variant, and then as in any sweep
  std::vector<std::string> problems;  ///< ready to print; if there are any, the rest is of no use
};

/// Validates the scenario, the experiment, and every point. `plan` has what the command line adds: changes (not yet
/// made), variations, questions and rules. Its runs count if the file gives none.
/// Needs: has_experiment(values).
PlannedExperiment plan_experiment(Json values, const std::string& file, SweepPlan plan = {});

/// The ordinary scenario that a point runs. replication_seed() gives the seed of each of its runs.
Json values_of_point(const SweepPlan& plan, const SweepPoint& point);

/// For each variant in order, the number of its point with the same values as `point`.
std::vector<std::size_t> points_beside(const std::vector<SweepPoint>& points, std::size_t point);

}  // namespace lockstep
