#include "lab/report/summary.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

#include "algorithms/registry.hpp"
#include "algorithms/user/user_locks.hpp"
#include "lab/analysis/cause/cause_verdict.hpp"
#include "lab/analysis/contract/breach_cause.hpp"
#include "lab/analysis/contract/judge.hpp"
#include "lab/analysis/run_expectations.hpp"
#include "lab/analysis/cause/tested_cause.hpp"
#include "lab/analysis/progress.hpp"
#include "lab/analysis/whole_run.hpp"
#include "sim/check/words.hpp"
#include "algorithms/command/child/lock_command.hpp"
#include "lab/scenario/cost/costs.hpp"
#include "lab/report/cause_json.hpp"
#include "lab/report/caveat_lines.hpp"
#include "lab/report/programs.hpp"
#include "lab/report/text_timeline.hpp"
#include "lab/scenario/format/warnings.hpp"
#include "lab/scenario/format/workload.hpp"

namespace lockstep {
namespace {

ReportedViolation reported(const Trace& trace, const Violation& violation) {
  ReportedViolation result{
      .check = violation.check, .at = violation.at, .lasted = violation.lasted, .text = violation.text};
  for (const ProcessId client : violation.clients) result.clients.emplace_back(trace.name_of(client));
  if (violation.resource) result.resource = trace.name_of(violation.resource);
  return result;
}

std::string first_abandoned(const Run& run) {
  const std::span<const Acquisition> all = run.history.acquisitions();
  const auto first = std::min_element(all.begin(), all.end(),
                                      [](const Acquisition& a, const Acquisition& b) { return a.abandoned < b.abandoned; });
  if (first == all.end() || !first->abandoned) return "";
  return std::string(run.trace.name_of(first->client)) + " at " + words_of(first->abandoned.at) + ", " +
         words_of(first->abandoned.at - first->granted.at) + " after acquiring " + quoted(run.trace, first->resource);
}

/// Empty unless there are enough acquires for them to mean something.
std::string cost_words(const Scenario& scenario, const cost::Costs& costs) {
  constexpr std::uint64_t fewest = 20;
  std::string text;
  for (const char* name : {"throughput", "served", "acquire_latency.mean", "acquire_latency.p99", "longest_outage", "fairness", "messages_per_grant"}) {
    const CostMetric metric = cost_metric(name).value_or(CostMetric());
    const std::optional<std::int64_t> value = costs.value_with_unfinished(metric);
    if (!value || costs.acquires < fewest) continue;
    text += fmt::format("{}{} {}{}", text.empty() ? "" : ", ", title_of_metric(name), costs.is_lower_bound(metric) ? "at least " : "",
                        words_of_metric(scenario, name, *value));
  }
  return text.empty() || scenario.warm_up == 0s ? text : text + ", after a warm-up of " + words_of(scenario.warm_up);
}

std::vector<UnmetWish> unmet_wishes(const Scenario& scenario, const Run& run) {
  std::vector<UnmetWish> unmet;
  for (const Acquisition* attempt : analysis::unserved_attempts(scenario, run))
    unmet.push_back({.client = std::string(run.trace.name_of(attempt->client)),
                     .lock = std::string(run.trace.name_of(attempt->resource)),
                     .waited = attempt->wait_ended.at - attempt->started.at,
                     .is_waiting = !attempt->refused});
  return unmet;
}

void warn_of(const analysis::Caveat& caveat, Summary& summary) {
  if (std::count(summary.warnings.begin(), summary.warnings.end(), caveat.text + '.') == 0)
    summary.warnings.push_back(caveat.text + '.');
}

}  // namespace

analysis::TestVerdict Summary::test_verdict() const {
  std::vector<analysis::Caveat> all = caveats;
  all.insert(all.end(), experiment_caveats.begin(), experiment_caveats.end());
  return decide(expectations, all, violated, declared, rules);
}

std::int64_t Summary::number(std::string_view metric) const {
  for (const Metric& entry : numbers)
    if (entry.name == metric) return entry.value;
  return 0;
}

Summary summarise(const Scenario& scenario, const Run& run) {
  Summary summary{.name = scenario.name,
                  .file = scenario.file,
                  .title = scenario.title,
                  .question = scenario.question,
                  .source = scenario.source,
                  .lesson = scenario.lesson,
                  .exercise = exercise_of(scenario),
                  .judgement = judgement_of(scenario, run),
                  .seed = run.seed,
                  .digest = run.trace.digest(),
                  .duration = scenario.duration,
                  .simulated = run.trace.end().since_zero(),
                  .counters = run.counters,
                  .servers = run.servers};
  const Metrics metrics(run, scenario);
  summary.numbers = metrics.all();
  summary.costs = cost_words(scenario, *metrics.costs());
  summary.has_arrivals = has_endless_arrivals(scenario) && !summary.costs.empty();
  summary.has_random_faults = std::any_of(scenario.faults.begin(), scenario.faults.end(), [](const FaultSpec& fault) {
    const auto varies = [](const std::optional<Distribution>& one) { return one && !one->is_constant(); };
    return fault.rate || fault.probability < 1 || varies(fault.at) || varies(fault.every) || varies(fault.after) || varies(fault.lasts);
  });
  for (const Violation& violation : run.violations)
    summary.violation_counts[static_cast<std::size_t>(violation.check)] += 1 + static_cast<std::int64_t>(violation.omitted);
  for (const Repeated& repeated : told_once(run.violations)) {
    if (summary.violations.size() == violations_kept) break;
    ReportedViolation& told = summary.violations.emplace_back(reported(run.trace, run.violations[repeated.first]));
    if (!run.trace.is_whole()) continue;  // those that are left say nothing about the others' clients
    told.text += words_of(repeated);
    told.times = static_cast<std::int64_t>(repeated.times);
  }
  summary.harm = harm_of(run.violations);
  summary.stuck_title = stuck_lock_title(run.trace, run.history, run.violations);
  summary.verdict = analysis::verdict_of(scenario, run);
  analysis::RunExpectations judged = analysis::expectations_of(scenario, run, metrics, summary.verdict);
  summary.expectations = std::move(judged.expectations);
  summary.caveats = std::move(judged.caveats);
  summary.declared = scenario.expect;
  for (const Check check : summary.verdict.with(analysis::CheckStatus::violated)) summary.violated.set(static_cast<std::size_t>(check));
  summary.conclusion = summary.verdict.conclusion;
  summary.passed = summary.verdict.with(analysis::CheckStatus::held);
  const auto is_shared = [](const Acquisition& acquisition) { return acquisition.others_max > 0; };
  summary.has_shared_locks = std::any_of(run.history.acquisitions().begin(), run.history.acquisitions().end(), is_shared);
  summary.unmet = unmet_wishes(scenario, run);
  // The settings are those of this run, which may have been given another seed.
  Scenario as_run = scenario;
  as_run.seed = run.seed;
  summary.settings = settings_of(as_run);
  summary.warnings = warnings_of(scenario);
  summary.lock_loss = describe_lock_loss(scenario);
  summary.first_abandoned = first_abandoned(run);
  for (const analysis::Caveat& caveat : summary.caveats)
    if (caveat.kind == CaveatKind::unused_choices) warn_of(caveat, summary);
  summary.programs = programs_of(scenario);
  summary.is_long = !run.trace.is_whole();
  return summary;
}

Summary summarise_with_warnings(const Scenario& scenario, const Run& run) {
  Summary summary = summarise(scenario, run);
  for (const analysis::Caveat& caveat : summary.caveats)
    if (needs_warning(caveat) && &caveat != opening_caveat(summary.caveats, summary.verdict)) warn_of(caveat, summary);
  return summary;
}

Summary summarise_with_cause(const Scenario& scenario, const Run& run) {
  Summary summary = summarise_with_warnings(scenario, run);
  if (run.trace.is_whole()) summary.timeline = text_timeline(run);
  add_cause(summary, scenario, run);
  return summary;
}

void add_cause(Summary& summary, const Scenario& scenario, const Run& run) {
  const auto tell_cause = [&](const Run& shown, const Violation& violation) {
    summary.steps = tested_cause_of(scenario, shown, violation);
    summary.cause = describe(summary.steps);
    summary.cause_json = json_of(shown.trace, violation, summary.steps);
  };
  const std::optional<std::size_t> worst = headline_violation(run.violations);
  if (!run.trace.is_whole()) {
    if (!worst) return;
    const Violation& wanted = run.violations[*worst];
    const Run part = analysis::run_around(scenario, run, wanted);
    const auto same = std::ranges::find_if(part.violations, [&wanted](const Violation& one) {
      return one.check == wanted.check && one.at == wanted.at && one.resource == wanted.resource;
    });
    return same != part.violations.end() ? tell_cause(part, *same) : tell_cause(run, wanted);
  }
  if (worst) tell_cause(run, run.violations[*worst]);
  // A contract takes further runs, which a child process with its output and side effects gets only for a reason.
  const bool is_suspected = !run.violations.empty() || scenario.is_counterexample;
  const bool shows_only_breach = is_suspected && run.violations.empty();
  if (!run.trace.observed().everything() || !(find_algorithm(scenario.algorithm.name)->terms_are_declared || shows_only_breach) ||
      (scenario.algorithm.name == command_algorithm && !is_suspected))
    return;
  const std::optional<analysis::Breach> breach = add_broken_obligation(summary, scenario, run);
  if (breach && has_led_to_failure(*breach, run)) summary.cause_json["broken"] = breach->what;
  if (breach && run.violations.empty()) summary.steps = cause_of_events(RunAccount(run).account, breach->evidence);
}

std::string broken_obligation_text(const Scenario& scenario, const Run& run) {
  Summary summary;
  add_broken_obligation(summary, scenario, run);
  return summary.broken;
}

std::optional<analysis::Breach> add_broken_obligation(Summary& summary, const Scenario& scenario, const Run& run) {
  const analysis::Contract contract = analysis::contract_of(scenario);
  std::optional<analysis::Breach> breach = first_breach(contract, scenario, run);
  if (!breach) return breach;
  if (scenario.algorithm.name == command_algorithm) {
    const CallStacksWanted stacks;
    const auto again = first_breach(contract, scenario, lockstep::run(scenario, {.seed = run.seed}));
    if (again && again->evidence == breach->evidence) breach = again;
  }
  const std::string place = place_of(*breach, scenario);
  const auto sentence = [&](const std::string& what) {
    return fmt::format("The lock breaks the obligation {}: {}{}.", name_of(breach->obligation), what,
                       place.empty() ? "" : " (" + place + ")");
  };
  summary.broken = sentence(breach->what);
  summary.brief_broken = sentence(describe_briefly(*breach, contract, scenario, run));
  return breach;
}

}  // namespace lockstep
