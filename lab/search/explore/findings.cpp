// From a run to findings.
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "algorithms/user/user_locks.hpp"
#include "lab/analysis/contract/excuse.hpp"
#include "lab/analysis/metrics.hpp"
#include "lab/analysis/number_bounds.hpp"
#include "lab/analysis/waits.hpp"
#include "lab/scenario/format/number_bound.hpp"
#include "lab/search/explore/judging.hpp"
#include "sim/check/words.hpp"
#include "sim/kernel/defect.hpp"

namespace lockstep::explore {
namespace {

/// "abandoned is 1, where the scenario expects abandoned == 0; leader abandoned its work at 32.000 s"
std::string cause_of(const NumberExpectation& expected, std::int64_t found, const Scenario& scenario, const Run& run) {
  std::string text = fmt::format("{} is {}, where the scenario expects {}", expected.metric,
                                 words_of_metric(scenario, expected.metric, found), expected.text);
  for (const Acquisition& one : run.history.acquisitions())
    if (expected.metric == "abandoned" && one.abandoned)
      return fmt::format("{}; {} gave up {} at {}", text, run.trace.name_of(one.client),
                         quoted(run.trace, one.resource), words_of(one.abandoned.at));
  return text;
}

/// As a counterexample expects it.
NumberExpectation opposite_of(NumberExpectation expected) {
  using enum NumberExpectation::Comparison;
  constexpr std::pair<NumberExpectation::Comparison, std::string_view> opposites[] = {
      {not_equal, "!="}, {equal, "=="}, {greater_equal, ">="}, {greater, ">"}, {less_equal, "<="}, {less, "<"}};
  const auto [comparison, sign] = opposites[static_cast<std::size_t>(expected.comparison)];
  const std::size_t value = expected.text.find_first_not_of("<>=! ", expected.metric.size());
  expected.comparison = comparison;
  expected.text = fmt::format("{} {} {}", expected.metric, sign, expected.text.substr(value));
  return expected;
}

/// Under --check a broken obligation needs such damage, unless it is that check's own subject or stops all progress.
bool counts_without_damage(const analysis::Breach& breach, const Scenario& scenario, const CheckSet& checks) {
  using enum analysis::Obligation;
  return checks.none() ||
         (breach.obligation == ownership && checks[static_cast<std::size_t>(Check::foreign_release)]) ||
         (breach.obligation == release && scenario.faults.empty());
}

/// Breaking these lets no second holder in.
analysis::ObligationSet only_blocking() {
  using enum analysis::Obligation;
  analysis::ObligationSet all;
  for (const analysis::Obligation one : {expiry, release, fairness, availability})
    all.set(static_cast<std::size_t>(one));
  return all;
}

std::size_t first_fact_of(const analysis::Breach& breach) {
  return is_judged_late(breach) && !breach.evidence.empty() ? breach.evidence.front() : breach.fact;
}

void count_pass(const analysis::Judgement& judgement, Result& tally) {
  for (std::size_t i = 0; i < judgement.excuses.size(); ++i)
    if (judgement.excuses[i]) ++tally.excuses[std::string(analysis::excuse_names.at(i))];
  tally.longest_free_wait = std::max(tally.longest_free_wait.value_or(0s), judgement.longest_free_wait);
}

}  // namespace

Expectations expectations_of(const Finding& finding, const Run& run) {
  Expectations expect;
  expect.sometimes = listed_checks(violated_checks(run));
  if (finding.expectation && metric(run, finding.scenario, finding.expectation->metric))
    expect.numbers = {opposite_of(*finding.expectation)};
  return expect;
}

void Judging::word_breach(Finding& finding, const Run& run) const {
  if (!finding.breach) return;
  analysis::word_events(*finding.breach, run);
  finding.breach->brief = describe_briefly(*finding.breach, *contract, finding.scenario, run);
}

std::vector<Finding> Judging::findings_in(const Scenario& scenario, const Run& run, Result* tally) const {
  std::vector<Finding> findings = unworded_findings_in(scenario, run, tally);
  if (!is_long(run)) return findings;
  for (Finding& finding : findings) {
    if (finding.scenario.duration != scenario.duration) continue;  // it is that of a longer run
    if (finding.is_violation) finding.failure = with_cause(run, std::move(finding.failure));
    word_breach(finding, run);
    finding.expectations_as_found = expectations_of(finding, run);
  }
  return findings;
}

std::vector<Finding> Judging::unworded_findings_in(const Scenario& scenario, const Run& run, Result* tally) const {
  std::vector<Finding> findings = explore::findings_in(scenario, run, options);
  if (contract == nullptr) return findings;
  if (!findings.empty() && findings.front().scenario.duration > scenario.duration) {
    const Scenario& longer = findings.front().scenario;
    return unworded_findings_in(longer, lockstep::run(longer), tally);
  }
  for (Finding& finding : findings) finding.blame = scenario.faults.empty() ? Blame::scenario : Blame::shared;
  if (options.only_expectations) return findings;
  std::optional<analysis::Breach> breach;
  auto damage = findings.end();
  for (analysis::ObligationSet passed = waived;; passed.set(static_cast<std::size_t>(breach->obligation))) {
    analysis::Judgement judgement = analysis::judgement_of(*contract, scenario, run, passed);
    breach = std::exchange(judgement.breach, {});
    if (!breach && tally != nullptr) count_pass(judgement, *tally);
    if (!breach) return findings;
    damage = std::find_if(findings.begin(), findings.end(), [&](const Finding& one) {
      return one.is_violation && !one.only_blocks && analysis::is_damage_of(*breach, one.failure, run);
    });
    if (damage != findings.end() || counts_without_damage(*breach, scenario, options.checks)) break;
  }
  Finding mistake = damage != findings.end()
                        ? *damage
                        : Finding{.failure = {.cause = breach->what}, .scenario = scenario, .is_violation = false};
  if (damage != findings.end()) breach->damage = run.violations[damage->failure.violation].text;
  std::erase_if(findings, [&](const Finding& one) {
    if (!one.is_violation) return false;
    const std::size_t fact = run.violations[one.failure.violation].fact;
    if (fact < first_fact_of(*breach)) return false;
    if (is_liveness(one.failure.check) || !only_blocking()[static_cast<std::size_t>(breach->obligation)]) return true;
    const std::optional<analysis::Breach> unsafe =
        analysis::first_breach(*contract, scenario, run, waived | only_blocking());
    return unsafe && first_fact_of(*unsafe) <= fact;
  });
  // A breach that only blocks the lock does not account for an unsafe one.
  if (only_blocking()[static_cast<std::size_t>(breach->obligation)] &&
      analysis::first_breach(*contract, scenario, run, waived | only_blocking()))
    if (std::vector<Finding> further =
            Judging{options, contract, waived | only_blocking()}.unworded_findings_in(scenario, run);
        !further.empty() && further.front().breach && further.front().is_violation)
      findings.insert(findings.begin(), std::move(further.front()));
  mistake.blame = Blame::confirmed;
  mistake.breach = std::move(breach);
  findings.insert(findings.begin(), std::move(mistake));
  return findings;
}

std::optional<Finding> Judging::reproduce(const Finding& finding, const Scenario& scenario) const {
  const DefectsThrow defects_throw;
  try {
    for (Finding& again : unworded_findings_in(scenario, run(scenario))) {
      const bool has_same_breach = again.breach.has_value() == finding.breach.has_value() &&
                                   (!finding.breach || again.breach->obligation == finding.breach->obligation);
      if (has_same_breach && again.failure.check == finding.failure.check &&
          again.failure.mechanism == finding.failure.mechanism && again.expectation == finding.expectation &&
          again.only_blocks == finding.only_blocks && (!finding.breach || again.is_violation == finding.is_violation) &&
          (finding.failure.checks & ~again.failure.checks).none() && again.scenario.duration == scenario.duration)
        return std::move(again);
    }
  } catch (const std::exception&) {
    return std::nullopt;  // a variant without a verdict replaces nothing
  }
  return std::nullopt;
}

std::vector<Finding> findings_in(const Scenario& scenario, const Run& run, const CheckSet& checks) {
  using Kind = analysis::WaitVerdict::Kind;
  if (checks.any() && (violated_checks(run) & checks).none()) return {};
  std::vector<std::size_t> counted, excused;
  for (std::size_t i = 0; i < run.violations.size(); ++i) {
    const analysis::WaitVerdict wait = analysis::judge_wait(run.violations[i], scenario, run, is_injected);
    const bool is_named = checks[static_cast<std::size_t>(run.violations[i].check)];
    if (wait.kind == Kind::undecided && checks.none()) {
      Scenario longer = scenario;
      longer.duration = std::chrono::ceil<std::chrono::seconds>(wait.length_needed);
      return findings_in(longer, lockstep::run(longer, {.events_max = 2'000'000 + 20 * run.counters.events}), checks);
    }
    if (wait.kind == Kind::only_victims || (wait.kind == Kind::standby && !is_named)) continue;
    (wait.kind == Kind::ends_with_fault && checks.none() ? excused : counted).push_back(i);
  }
  // Which single faults make clients wait is worth a list. Their pairs add nothing, and finding causes is costly.
  if (std::count_if(scenario.faults.begin(), scenario.faults.end(), is_injected) > 1) excused.clear();
  std::vector<Finding> findings;
  for (const bool only_blocks : {false, true})
    for (Failure& failure : failures_in(run, only_blocks ? excused : counted))
      if (checks.none() || (failure.checks & checks).any())
        // finish() words the few that remain by repeating their runs, which a lock's own process may not do.
        findings.push_back({.failure = scenario.algorithm.name == command_algorithm
                                           ? with_cause(run, std::move(failure))
                                           : std::move(failure),
                            .only_blocks = only_blocks,
                            .scenario = scenario});
  return findings;
}

std::vector<Finding> findings_in(const Scenario& scenario, const Run& run, const Options& options) {
  std::vector<Finding> findings;
  if (!options.only_expectations) findings = findings_in(scenario, run, options.checks);
  for (const NumberExpectation& expected : options.expectations) {
    const auto [found, is_met, counts_unfinished] =
        analysis::judge_bound(expected, Metrics(run, scenario, {expected.metric}));
    if (is_met) continue;
    const std::string cause =
        found ? cause_of(expected, *found, scenario, run)
              : fmt::format("the run has no {}, where the scenario expects {}", expected.metric, expected.text);
    findings.push_back(
        {.failure = {.cause = cause}, .scenario = scenario, .expectation = expected, .is_violation = false});
  }
  return findings;
}

std::optional<Failure> reproduce(const Finding& finding, const Scenario& scenario, const Options& options) {
  Finding failure = finding;
  failure.breach.reset();
  const std::optional<Finding> again = Judging{options}.reproduce(failure, scenario);
  return again ? std::optional(again->failure) : std::nullopt;
}

Finding finding_of(analysis::NoProgress proof) {
  return {.failure = std::move(proof.failure),
          .scenario = std::move(proof.scenario),
          .size = {0},
          .is_violation = proof.is_violation};
}

}  // namespace lockstep::explore
