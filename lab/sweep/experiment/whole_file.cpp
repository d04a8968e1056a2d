#include "lab/sweep/experiment/whole_file.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "algorithms/user/user_locks.hpp"
#include "lab/analysis/whole_run.hpp"
#include "lab/report/changed_run.hpp"
#include "lab/report/grace.hpp"
#include "lab/scenario/cost/costs.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/run_stop.hpp"
#include "lab/scenario/variant.hpp"
#include "lab/sweep/engine/crew.hpp"
#include "lab/sweep/engine/experiment.hpp"
#include "lab/sweep/engine/probability.hpp"
#include "lab/sweep/experiment/results.hpp"

namespace lockstep::experiment {
namespace {

void add_experiment(Summary& summary, const Scenario& scenario, const ManyRuns& asked) {
  const PlannedExperiment planned =
      plan_experiment(asked.values, scenario.file, {.changes = asked.changes, .lock_command = scenario.lock_command});
  if (!planned.problems.empty()) throw RunError(fmt::format("{}", fmt::join(planned.problems, "")));
  Schedule schedule(planned.plan, std::vector<std::vector<Batch>>(planned.points.size()));
  CrewWatcher watcher{.should_stop = asked.is_interrupted};
  if (asked.progress)
    watcher.progress = [&asked](const Schedule& now) { asked.progress(now.runs_done(), now.runs_planned()); };
  if (const CrewEnd end = work_off(planned.plan, planned.points, schedule, asked.jobs, watcher); !end.error.empty())
    throw RunError(end.error);
  SweepReport report = report_of(planned.plan, planned.points, schedule, "");
  report.own_run = std::move(summary.expectations);
  summary.expectations = judge(report);
  // The experiment's runs tell whether a fault fires.
  for (analysis::Caveat& caveat : summary.caveats) caveat.voids_pass = false;
  summary.experiment_caveats = caveats_of(report);
  summary.violated = violated_in(report);
}

}  // namespace

void add_many_runs(Summary& summary, const Scenario& scenario, const ManyRuns& asked) {
  for (JudgedExpectation& one :
       judge_probabilities(scenario, asked.options, asked.jobs, asked.is_interrupted, summary.caveats))
    summary.expectations.push_back(std::move(one));
  if (!has_experiment(asked.values)) return;
  if (!asked.wants_one_run()) return add_experiment(summary, scenario, asked);
  summary.expectations.push_back({.text = "the experiment",
                                  .outcome = JudgedExpectation::Outcome::left_out,
                                  .found = "a seed or a length selects one run",
                                  .is_intended = true});
}

std::vector<JudgedExpectation> judge_own_run(const SweepPlan& plan, bool is_of_this_version, std::size_t jobs,
                                             const std::function<bool()>& should_stop) {
  constexpr const char* subject = "what the file expects of its own run";
  // The user has asked about the changed scenario.
  const bool is_asked = std::any_of(plan.changes.begin(), plan.changes.end(), [](const Change& one) {
    return sets_expectation(one) && !one.pointer.starts_with("/experiment");
  });
  Json values = plan.scenario;
  if (is_asked && plan.is_experiment()) apply_changes(plan.changes, values, plan.lock_command);
  const Json expect = values.value("expect", Json::object());
  if (expect.size() == expect.count("caveats")) return {};
  // The stored runs of another version, and the runs of a changed scenario, are not about today's run of the file.
  const bool is_as_written = (plan.changes.empty() || is_asked) && is_of_this_version;
  const ReadResult read =
      is_as_written ? read_scenario_json(values, plan.file, plan.base_directory, plan.lock_command) : ReadResult();
  // Journals can be merged where their lock's program is missing.
  const bool lacks_lock = read.scenario && read.scenario->algorithm.name == command_algorithm && !plan.lock_command;
  if (!read.scenario || lacks_lock) {
    if (expect.size() == expect.count("caveats") + expect.count("never")) return {};
    return {{.text = subject,
             .outcome = JudgedExpectation::Outcome::left_out,
             .found = lacks_lock ? "no --lock-command was given"
                                 : "these runs are of a changed scenario or of another version",
             .is_intended = true,
             .expects_violation = expect.contains("sometimes") || expect.contains("probability")}};
  }
  Grace grace(should_stop);
  const auto is_overdue = [&grace] { return grace.is_over(); };
  try {
    const RunStop long_runs(is_overdue);
    const cost::Query query = cost::query_of(*read.scenario);
    Summary own = summarise(*read.scenario, analysis::run_whole(*read.scenario, {.costs = &query}));
    add_many_runs(own, *read.scenario, {.jobs = jobs, .is_interrupted = is_overdue});
    if (!read.scenario->expect.probabilities.empty()) RunStop::throw_if_wanted();  // they may lack runs
    return std::move(own.expectations);
  } catch (const RunStopped&) {
    return {{.text = subject,
             .outcome = JudgedExpectation::Outcome::undecided,
             .found = "it was stopped",
             .remedy = "Let it finish"}};
  }
}

}  // namespace lockstep::experiment
