// From a run to findings, and from a finding to a counterexample that people read.
#include <fmt/format.h>

#include <algorithm>

#include "sim/analysis/metrics.hpp"
#include "sim/analysis/needed_faults.hpp"
#include "sim/analysis/waits.hpp"
#include "sim/check/words.hpp"
#include "sim/child/lock_command.hpp"
#include "sim/kernel/defect.hpp"
#include "sim/story/format/number_bound.hpp"
#include "sim/story/format/user_lock.hpp"
#include "sim/study/counterexample/edits.hpp"
#include "sim/study/counterexample/shrink.hpp"
#include "sim/study/explore/reference.hpp"

namespace lockstep::explore {
namespace {

/// Makes a finding as plain as it can be while it stays the same, within what the search was allowed.
class Simplifier {
 public:
  Simplifier(const Scenario& scenario, const Scenario& base, const Reference& reference, const Options& options)
      : scenario_(scenario),
        options_(options),
        retiming_(base, run(base), options.timing, options.menu),
        reference_(reference) {}

  void simplify(Finding& finding) const {
    attempt(finding, [this](Scenario& small) { small.duration = std::min(small.duration, scenario_.duration); });
    simplify_timing(finding);
    if (finding.size.front() > 0 && finding.is_violation) {
      const auto allows = [&](const Scenario& candidate) { return keeps(finding, candidate); };
      finding.scenario =
          shrink(finding.scenario, finding.failure, {.faults_only = true, .allows = allows, .moves_starts = true})
              .scenario;
      finding.size.front() = std::ssize(finding.scenario.faults) - std::ssize(scenario_.faults) +
                             std::ssize(finding.scenario.choices) - std::ssize(scenario_.choices);
    }
    const std::optional<Failure> again = reproduce(finding, finding.scenario, options_);
    if (!again) return;
    finding.failure = *again;
    if (finding.is_violation && !finding.only_blocks)
      finding.failure.cause = with_needed_faults(finding.scenario, run(finding.scenario), *again).cause;
  }

 private:
  bool keeps(const Finding& finding, const Scenario& candidate) const {
    const auto is_allowed = [&](const FaultSpec& fault) { return is_on_menu(fault, options_.menu, candidate); };
    const auto [own, injected] = std::mismatch(scenario_.faults.begin(), scenario_.faults.end(),
                                               candidate.faults.begin(), candidate.faults.end());
    if (own != scenario_.faults.end() || !std::all_of(injected, candidate.faults.end(), is_allowed) ||
        std::mismatch(scenario_.choices.begin(), scenario_.choices.end(), candidate.choices.begin(),
                      candidate.choices.end())
                .first != scenario_.choices.end() ||
        !retiming_.admits(candidate) || !reproduce(finding, candidate, options_))
      return false;
    Finding changed = finding;
    changed.scenario = candidate;
    return finding.only_blocks || (finding.is_shared() ? !candidate.faults.empty() : !reference_.shares(changed));
  }

  bool attempt(Finding& finding, const std::function<void(Scenario&)>& change) const {
    Scenario candidate = finding.scenario;
    change(candidate);
    if (candidate == finding.scenario || !keeps(finding, candidate)) return false;
    finding.scenario = std::move(candidate);
    return true;
  }

  /// Back to the scenario's own where that does, and else to round numbers.
  void simplify_timing(Finding& finding) const {
    attempt(finding, [this](Scenario& small) {
      small.network = scenario_.network;
      small.seed = scenario_.seed;
    });
    for (std::size_t i = finding.scenario.network.links.size() - scenario_.network.links.size(); i-- > 0;)
      attempt(finding, [i](Scenario& small) {
        small.network.links.erase(small.network.links.begin() + static_cast<std::ptrdiff_t>(i));
      });
    for (std::size_t i = 0; i < scenario_.clients.size(); ++i) {
      const Distribution found = finding.scenario.clients[i].starts;
      const auto start_at = [&](const Distribution& start) {
        return attempt(finding, [&](Scenario& small) { small.clients[i].starts = start; });
      };
      if (!scenario_.arrivals.empty() || found == scenario_.clients[i].starts || start_at(scenario_.clients[i].starts))
        continue;
      for (const std::int64_t ns : shrinking::rounder_values(found.base().count(), 1'000'000, false))
        if (start_at(Distribution::constant(Duration(ns)))) break;
    }
  }

  const Scenario& scenario_;
  const Options& options_;
  const Retiming retiming_;
  const Reference& reference_;
};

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
  // Which single faults make clients wait is worth a list. Their pairs add nothing, and finding causes is costly.
  if (std::count_if(scenario.faults.begin(), scenario.faults.end(), is_injected) > 1) excused.clear();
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

std::optional<Failure> reproduce(const Finding& finding, const Scenario& scenario, const Options& options) {
  const DefectsThrow defects_throw;
  try {
    for (const Finding& again : findings_in(scenario, run(scenario), options))
      if (again.failure.check == finding.failure.check && again.failure.mechanism == finding.failure.mechanism &&
          again.expectation == finding.expectation && again.only_blocks == finding.only_blocks &&
          (finding.failure.checks & ~again.failure.checks).none() && again.scenario.duration == scenario.duration)
        return again.failure;
  } catch (const std::exception&) {
    return std::nullopt;  // a variant without a verdict replaces nothing
  }
  return std::nullopt;
}

Finding finding_of(analysis::NoProgress proof) {
  return {.failure = std::move(proof.failure),
          .scenario = std::move(proof.scenario),
          .size = {0},
          .is_violation = proof.is_violation};
}

void finish(Result& result, const Scenario& scenario, const Options& options) {
  if (result.findings.empty()) return;
  if (has_lock_command_diverged()) return result.reduce();  // no run can be repeated, so they stay as they were found
  Scenario base = scenario;
  base.duration = result.horizon;
  const Reference reference(base, options);
  reference.confirm(result);
  result.reduce();
  const Simplifier simplifier(scenario, base, reference, options);
  for (Finding& finding : result.findings) {
    if (finding.is_violation || finding.expectation) simplifier.simplify(finding);
    if (finding.scenario.faults.empty() && reference.fails_too(finding)) finding.blame = Blame::scenario;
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
      if (!later->only_blocks && earlier->name() == later->name() && later->is_shared() &&
          earlier->blame != later->blame)
        later->has_own_namesake = true;
      else if (!later->only_blocks && earlier->name() == later->name())
        for (const std::size_t i : check_numbers())
          if (later->failure.checks[i] && !earlier->failure.checks[i]) later->named_after = static_cast<Check>(i);
}

}  // namespace lockstep::explore
