// From a run to findings, and from a finding to a counterexample that people read.
#include <fmt/format.h>

#include <algorithm>

#include "sim/analysis/metrics.hpp"
#include "sim/analysis/waits.hpp"
#include "sim/check/words.hpp"
#include "sim/kernel/defect.hpp"
#include "sim/story/format/number_bound.hpp"
#include "sim/story/format/user_lock.hpp"
#include "sim/study/counterexample/shrink.hpp"
#include "sim/study/explore/explore.hpp"

namespace lockstep::explore {
namespace {

/// The same finding in a run of this scenario.
std::optional<Failure> reproduce(const Finding& finding, const Scenario& scenario, const CheckSet& checks) {
  const DefectsThrow defects_throw;
  try {
    for (const Finding& again : findings_in(scenario, run(scenario), checks))
      if (again.failure.check == finding.failure.check && again.failure.mechanism == finding.failure.mechanism &&
          again.only_blocks == finding.only_blocks && (finding.failure.checks & ~again.failure.checks).none() &&
          again.scenario.duration == scenario.duration)
        return again.failure;
  } catch (const std::exception&) {
    return std::nullopt;  // a variant without a verdict replaces nothing
  }
  return std::nullopt;
}

void round_faults(Finding& finding, const Scenario& scenario, const Options& options) {
  const auto allows = [&](const Scenario& candidate) {
    const auto is_allowed = [&](const FaultSpec& fault) { return is_on_menu(fault, options.menu, scenario.network); };
    const auto [own, injected] =
        std::mismatch(scenario.faults.begin(), scenario.faults.end(), candidate.faults.begin(), candidate.faults.end());
    return own == scenario.faults.end() && std::all_of(injected, candidate.faults.end(), is_allowed) &&
           std::mismatch(scenario.choices.begin(), scenario.choices.end(), candidate.choices.begin(),
                         candidate.choices.end())
                   .first == scenario.choices.end() &&
           reproduce(finding, candidate, options.checks);
  };
  Scenario small = finding.scenario;
  small.duration = std::min(small.duration, scenario.duration);
  if (!allows(small)) small.duration = finding.scenario.duration;
  if (finding.size.front() > 0) {
    small = shrink(small, finding.failure, {.faults_only = true, .allows = allows}).scenario;
    finding.size.front() = static_cast<std::int64_t>(small.faults.size() - scenario.faults.size() +
                                                     small.choices.size() - scenario.choices.size());
  }
  finding.failure = reproduce(finding, small, options.checks).value_or(finding.failure);
  finding.scenario = std::move(small);
}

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

}  // namespace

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
  std::vector<Finding> findings;
  for (const bool only_blocks : {false, true})
    for (Failure& failure : failures_in(run, only_blocks ? excused : counted))
      if (checks.none() || (failure.checks & checks).any())
        findings.push_back({.failure = std::move(failure), .only_blocks = only_blocks, .scenario = scenario});
  return findings;
}

std::vector<Finding> findings_in(const Scenario& scenario, const Run& run, const Options& options) {
  std::vector<Finding> findings;
  if (!options.only_expectations) findings = findings_in(scenario, run, options.checks);
  for (const NumberExpectation& expected : options.expectations) {
    const std::optional<std::int64_t> found = Metrics(run, scenario, {expected.metric}).value(expected.metric);
    if (found && holds(expected, static_cast<double>(*found))) continue;
    const std::string cause =
        found ? cause_of(expected, *found, scenario, run)
              : fmt::format("the run has no {}, where the scenario expects {}", expected.metric, expected.text);
    findings.push_back(
        {.failure = {.cause = cause}, .scenario = scenario, .expectation = expected, .is_violation = false});
  }
  return findings;
}

Finding finding_of(analysis::NoProgress proof) {
  return {.failure = std::move(proof.failure),
          .scenario = std::move(proof.scenario),
          .size = {0},
          .is_violation = proof.is_violation};
}

void finish(Result& result, const Scenario& scenario, const Options& options) {
  result.reduce();
  for (Finding& finding : result.findings) {
    if (finding.is_violation) round_faults(finding, scenario, options);
    finding.scenario = with_expectations(std::move(finding.scenario));
    if (finding.expectation && metric(run(finding.scenario), finding.scenario, finding.expectation->metric))
      finding.scenario.expect.numbers = {opposite_of(*finding.expectation)};
    finding.scenario.title = fmt::format(
        "Counterexample for {}: {}", title_of_lock(scenario.algorithm),
        finding.expectation ? finding.expectation->text : title_of(finding.failure.check, finding.failure.mechanism));
    finding.scenario.question.clear();
    finding.scenario.source.clear();
  }
  result.sort();
  // Two findings of one cause differ in a check, after which the later one is named.
  for (auto later = result.findings.begin(); later != result.findings.end(); ++later)
    for (auto earlier = result.findings.begin(); earlier != later; ++earlier)
      if (!later->only_blocks && earlier->name() == later->name())
        for (const std::size_t i : check_numbers())
          if (later->failure.checks[i] && !earlier->failure.checks[i]) later->named_after = static_cast<Check>(i);
}

}  // namespace lockstep::explore
