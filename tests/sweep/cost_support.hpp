// Experiments from a text, for the tests of costs.
#pragma once

#include <catch2/catch_test_macros.hpp>
#include <set>

#include "lab/scenario/batch.hpp"
#include "lab/scenario/format/caveat_kinds.hpp"
#include "lab/sweep/engine/crew.hpp"
#include "lab/sweep/engine/experiment.hpp"
#include "lab/sweep/experiment/results.hpp"

namespace lockstep::testing {

/// A queue with exponential arrivals and service times, whose round trips take no time to speak of.
inline constexpr std::string_view single_server_queue = R"({
  "duration": "10min", "warm_up": "20s", "network": {"one_way_delay": "1us"},
  "nodes": {"service": "sql", "service_time": "1us"}, "algorithm": "sql-advisory",
  "populations": {"r": {"rate": "8/s", "max_clients": 100, "lock": "L", "hold": {"exponential": "100ms"}}},
  "experiment": {"runs": 20, "metrics": ["acquire_latency.mean", "acquire_latency.p99", "throughput", "served.200ms"]}})";

inline Json changed_file(std::string_view text, const std::vector<std::string>& changes) {
  Json file = Json::parse(text);
  for (const std::string& change : changes)
    REQUIRE_FALSE(make_change(parse_change(change).change.value_or(Change()), file));
  return file;
}

class CostSweep {
 public:
  explicit CostSweep(std::string_view text, const std::vector<std::string>& changes = {})
      : planned_(plan_experiment(changed_file(text, changes), "costs.json")), report(run_all(planned_)) {}
  CostSweep(const CostSweep&) = delete;
  CostSweep& operator=(const CostSweep&) = delete;

  Pooled metric(std::size_t question, std::size_t point = 0) const {
    const std::optional<Pooled>& pooled = report.figures.at(point).numbers.at(question).pooled;
    REQUIRE(pooled);
    return pooled.value_or(Pooled());
  }
  std::string answer(std::size_t measure = 0) const {
    return experiment::answer_about(report, experiment::chosen_measures(report).at(measure));
  }
  std::set<std::string> caveats() const {
    std::set<std::string> kinds;
    for (const analysis::Caveat& one : experiment::caveats_of(report)) kinds.emplace(name_of(one.kind));
    return kinds;
  }

 private:
  static SweepReport run_all(const PlannedExperiment& planned) {
    INFO((planned.problems.empty() ? "" : planned.problems.front()));
    REQUIRE(planned.problems.empty());
    Schedule schedule(planned.plan, std::vector<std::vector<Batch>>(planned.points.size()));
    while (const std::optional<SweepTask> task = schedule.next(7))
      schedule.finish(*task, do_task(planned.plan, planned.points[task->point], *task));
    return report_of(planned.plan, planned.points, schedule, "");
  }

  PlannedExperiment planned_;

 public:
  const SweepReport report;
};

inline bool covers(const Pooled& estimate, double truth) {
  return estimate.interval && estimate.interval->low <= truth && truth <= estimate.interval->high;
}

}  // namespace lockstep::testing
