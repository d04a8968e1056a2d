// Simulation::sweep.
#include <fmt/format.h>

#include "lab/api/callbacks.hpp"
#include "lab/api/source.hpp"
#include "lab/sweep/engine/crew.hpp"
#include "lab/sweep/engine/experiment.hpp"
#include "lab/sweep/engine/seeds.hpp"
#include "lab/sweep/experiment/caveats.hpp"
#include "lab/sweep/experiment/results.hpp"
#include "lab/sweep/experiment/whole_file.hpp"
#include "lab/sweep/report/experiment_page.hpp"
#include "lab/sweep/report/table.hpp"

namespace lockstep {
namespace {

SweepResult::Point result_at(const SweepPlan& plan, const SweepPoint& point, const PointFigures& figures) {
  SweepResult::Point result{.label = point.label};
  for (std::size_t check = 0; check < hits_in_use(); ++check) {
    SweepResult::Rate& rate = result.checks[hit_name(check)];
    rate.runs = figures.checks[check].runs;
    rate.interval = figures.runs == 0 ? Interval{0, 1} : interval_of(plan, rate.runs, figures.runs);
    for (const std::uint64_t replication : figures.checks[check].examples)
      rate.seeds.push_back(replication_seed(point.scenario.seed, replication));
  }
  for (std::size_t i = 0; i < figures.numbers.size(); ++i)
    if (const std::optional<Pooled>& pooled = figures.numbers[i].pooled)
      result.metrics[point.questions[i].metric] = {pooled->value, pooled->interval, pooled->is_lower_bound};
  return result;
}

}  // namespace

SweepResult Simulation::sweep(const SweepSettings& settings) const {
  constexpr std::uint64_t runs_max = 1'000'000'000;
  SweepPlan plan{.file = source_->file,
                 .base_directory = source_->base_directory,
                 .scenario = source_->json,
                 .changes = source_->changes,
                 .runs = settings.runs,
                 .questions = settings.metrics,
                 .lock_command = source_->lock_command};
  std::vector<std::string> problems;
  if (settings.runs == 0 || settings.runs > runs_max)
    problems.push_back(fmt::format("runs: expected a number from 1 to {}, found {}", runs_max, settings.runs));
  for (const std::string& text : settings.vary) {
    ParsedVariation parsed = parse_variation(text);
    if (!parsed.variation) {
      problems.push_back("vary: " + parsed.error);
      continue;
    }
    std::erase_if(plan.changes, [&](const Change& change) { return change.pointer == parsed.variation->pointer; });
    plan.vary.push_back(std::move(*parsed.variation));
  }
  const std::size_t jobs = api::threads_for(settings.jobs, problems);
  api::reject(problems);
  SweepPoints made;
  if (has_experiment(source_->json)) {
    // Its changes come after each variant's own.
    PlannedExperiment planned = plan_experiment(source_->unchanged, source_->file, plan);
    plan = std::move(planned.plan);
    plan.runs = settings.runs;
    made = {std::move(planned.points), std::move(planned.problems)};
  } else {
    made = points_of(plan);
  }
  api::reject(made.problems);

  Schedule schedule(plan, std::vector<std::vector<Batch>>(made.points.size()));
  api::Callbacks callbacks(settings.progress, settings.is_cancelled);
  const CrewEnd end = work_off(plan, made.points, schedule, jobs,
                               {.progress =
                                    [&](const Schedule& now) {
                                      callbacks.report({now.runs_done(), now.runs_planned()});
                                    },
                                .should_stop = [&] { return callbacks.should_stop(); }});
  const bool cancelled = callbacks.was_cancelled() && end.stopped;
  SweepReport report = report_of(plan, made.points, schedule, LOCKSTEP_VERSION);
  if (cancelled)
    report.incomplete =
        fmt::format("Incomplete: cancelled after {} of {} runs.", schedule.runs_done(), schedule.runs_planned());
  if (!cancelled) report.own_run = experiment::judge_own_run(plan, true, jobs, [] { return false; });
  const analysis::TestVerdict test = experiment::test_verdict(report);
  const analysis::Verdict verdict = report.verdict();
  std::string blocked;
  for (const SweepPoint& point : made.points)
    if (!cancelled && verdict.passed() && blocked.empty()) blocked = api::no_progress_text(point.scenario);
  const Console console = api::plain_console();
  SweepResult result{
      .report = blocked + (plan.is_experiment() ? experiment_page(console, report) : sweep_page(console, report)),
      .not_exercised = api::not_exercised(verdict),
      .caveats = api::caveats_in(test),
      .cancelled = cancelled,
      .verdict = cancelled ? std::max(test.result, TestResult::not_tested) : test.result};
  result.meets_expectations = result.verdict == TestResult::held;
  result.passed = verdict.passed() && blocked.empty() && result.meets_expectations;
  const std::vector<std::vector<analysis::Caveat>> caveats = experiment::caveats_by_point(report);
  for (std::size_t i = 0; i < made.points.size(); ++i)
    result.points.emplace_back(result_at(plan, made.points[i], report.figures[i])).caveats =
        api::unintended(caveats[i]);
  return result;
}

}  // namespace lockstep
