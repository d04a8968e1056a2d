#include "viz/editor/experiment/results.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "lab/report/progress.hpp"
#include "lab/scenario/batch.hpp"
#include "lab/sweep/engine/crew.hpp"

namespace lockstep::viz {

void ExperimentRunner::run_all(const std::shared_ptr<const PlannedExperiment>& planned, Latest<State>::Desk& desk) {
  const SweepPlan& plan = planned->plan;
  Schedule schedule(plan, std::vector<std::vector<Batch>>(planned->points.size()));
  const Stopwatch clock;
  double due = 0;
  const auto publish = [&] {
    const double began = clock.seconds();
    SweepReport report = report_of(plan, planned->points, schedule, "");
    report.incomplete = schedule.is_complete()
                            ? ""
                            : fmt::format("Only {} of {} runs are done.", grouped(schedule.runs_done()),
                                          grouped(schedule.runs_planned()));
    desk.publish({std::make_shared<ExperimentResults>(
        ExperimentResults{planned, std::move(report), schedule.runs_done(), schedule.runs_planned()})});
    // The report of a large grid takes long, and must not take the runs' time.
    due = clock.seconds() + 0.2 + 10 * (clock.seconds() - began);
  };
  const CrewWatcher watcher{.progress =
                                [&](const Schedule&) {
                                  if (clock.seconds() >= due) publish();
                                },
                            .should_stop = [&desk] { return desk.is_outdated(); }};
  publish();
  if constexpr (has_threads) {
    work_off(plan, planned->points, schedule, default_jobs(), watcher);
  } else {
    for (auto task = schedule.next(1); task && !watcher.should_stop(); task = schedule.next(1)) {
      schedule.finish(*task, do_task(plan, planned->points[task->point], *task));
      watcher.progress(schedule);
    }
  }
  publish();
}

void ExperimentRunner::start(Json values, std::string file, LockCommand command) {
  state_ = {};
  is_busy_ = true;
  worker_.order([values = std::move(values), file = std::move(file), command = std::move(command)](auto& desk) {
    const auto planned =
        std::make_shared<const PlannedExperiment>(plan_experiment(values, file, {.lock_command = command}));
    if (!planned->problems.empty()) return desk.publish({.problems = fmt::to_string(fmt::join(planned->problems, ""))});
    try {
      run_all(planned, desk);
    } catch (const RunError& stopped) {
      desk.publish({.problems = stopped.what()});
    }
  });
}

void ExperimentRunner::stop() {
  pump();
  worker_.cancel();
  is_busy_ = false;
}

void ExperimentRunner::pump() {
  is_busy_ = is_busy_ && worker_.is_busy();  // asked first, so that the last results are taken before it turns false
  if (std::optional<State> state = worker_.take()) state_ = std::move(*state);
}

}  // namespace lockstep::viz
