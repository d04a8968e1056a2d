// What a search looks for, and whether the lock has passed it.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "lab/analysis/caveats.hpp"
#include "lab/analysis/test_verdict.hpp"
#include "lab/input/problem.hpp"
#include "lab/scenario/format/number_bound.hpp"
#include "lab/scenario/format/vocabulary.hpp"
#include "lab/search/explore/explore.hpp"

namespace lockstep::explore {
namespace {

/// Says that something never happens, which is true of a run of any length. The checks cover violations themselves.
bool is_invariant(const NumberExpectation& expected, const Scenario& scenario) {
  constexpr std::string_view counts[] = {"abandoned", "entered_without_lock", "late_releases", "evicted_keys",
                                         "dropped_values"};
  return std::count(std::begin(counts), std::end(counts), expected.metric) > 0 && holds(expected, 0) &&
         !holds(expected, 1) && !holds(expected, 2) && known_metric(expected.metric, scenario);
}

/// A search that exercised nothing of what its file forbids has not tested that file.
void require_exercise(const Scenario& scenario, analysis::Verdict& verdict) {
  std::vector<JudgedExpectation> judged;
  for (const analysis::CheckVerdict& one : verdict.checks) {
    if (std::count(scenario.expect.never.begin(), scenario.expect.never.end(), one.check) == 0) continue;
    judged.push_back({.text = fmt::format("never {}", name_of(one.check)),
                      .checks = CheckSet().set(static_cast<std::size_t>(one.check))});
    if (one.status == analysis::CheckStatus::not_exercised)
      set_not_exercised(judged.back(), one.reason, scenario.expect);
  }
  for (const analysis::TestCase& one : analysis::decide(judged, {}, {}, scenario.expect, {}).cases)
    if (one.status == analysis::TestCase::Status::not_tested && verdict.passed()) {
      verdict.result = analysis::TestResult::not_tested;
      verdict.reason = one.message + ". " + one.remedy;
    }
}

/// Nor has one in which a fault of the file itself never struck.
void require_own_faults(const Scenario& scenario, const Options& options, const Result& result,
                        analysis::Verdict& verdict) {
  const auto is_searched = [&options](Check check) {
    return !options.only_expectations && (options.checks.none() || options.checks[static_cast<std::size_t>(check)]);
  };
  const std::vector<Check>& never = scenario.expect.never;
  if (options.expectations.empty() && std::none_of(never.begin(), never.end(), is_searched)) return;
  for (std::size_t i = 0; i < std::min(result.firings.size(), scenario.faults.size()) && verdict.passed(); ++i) {
    const FaultSpec& fault = scenario.faults[i];
    const bool is_late = result.firings[i] == Firing::after_clients;
    // A longer search can turn one into the other, so either declaration will do.
    if (result.firings[i] == Firing::in_time ||
        analysis::is_declared(scenario.expect, CaveatKind::unfired_fault, fault.name) ||
        analysis::is_declared(scenario.expect, CaveatKind::late_fault, fault.name))
      continue;
    analysis::Caveat caveat{.kind = is_late ? CaveatKind::late_fault : CaveatKind::unfired_fault};
    analysis::mark_untested(caveat, fault, scenario);
    if (!caveat.voids_pass) continue;
    verdict.result = analysis::TestResult::not_tested;
    verdict.reason = fmt::format("the file's fault {} {} in any run. {}", i + 1,
                                 is_late ? "did not begin while a client was at work" : "did not fire", caveat.remedy);
  }
}

}  // namespace

std::vector<std::string> choose_properties(const std::vector<std::string>& names, const Scenario& scenario,
                                           Options& options) {
  std::vector<std::string> problems;
  const bool names_expect = std::count(names.begin(), names.end(), "expect") > 0;
  for (const std::string& name : names) {
    const CheckSet named = analysis::checks_named(name);
    if (named.none() && name != "expect")
      problems.push_back(fmt::format("expected data, any, expect or one of {}; found {}",
                                     fmt::join(check_names(), ", "), quote(name)));
    options.checks |= named;
  }
  options.only_expectations = names_expect && options.checks.none();
  for (const NumberExpectation& expected : scenario.expect.numbers)
    if (names_expect || (names.empty() && is_invariant(expected, scenario))) options.expectations.push_back(expected);
  if (names_expect && options.expectations.empty())
    problems.emplace_back("expect: the scenario has no /expect/numbers");
  if (std::all_of(options.expectations.begin(), options.expectations.end(),
                  [&](const NumberExpectation& one) { return is_invariant(one, scenario); }))
    return problems;
  // The numbers are those of a run of this length and timing.
  options.horizon = options.horizon.value_or(scenario.duration);
  options.timing.moves_starts = options.timing.starts.has_value();
  options.timing.varies_delays = options.timing.delays.has_value();
  return problems;
}

analysis::Verdict verdict_of(const Scenario& scenario, const Options& options, const Result& result) {
  using analysis::Observation;
  analysis::Basis basis{.violated = result.violated(),
                        .observed = result.observed,
                        .asked = options.checks,
                        .has_failure = (options.counts_own_only ? result.own_failures() : result.violations()) > 0};
  if (!result.incidents.empty())
    basis.gap = "some runs have no verdict";
  else if (!result.coverage.empty() && result.coverage.front().runs == 0 && !result.coverage.front().is_complete() &&
           (!options.has_suite || result.random.runs == 0))
    basis.gap = result.random.runs == 0 ? "the search was stopped before it injected a fault"
                                        : "the search was stopped before it aimed a fault";
  else if (!result.races.is_complete() && (!options.has_suite || result.coverage.empty()))
    basis.gap = "the search for races is not complete";
  else if (result.observed.has(Observation::run) && !result.observed.has(Observation::grant) &&
           (result.observed.has(Observation::attempt) || !result.observed.has(Observation::update)))
    basis.gap = "no client acquired a lock in any run";
  else if (options.required_faults > 0 && !result.is_complete(options.required_faults))
    basis.gap = fmt::format("the search with {} fault{} is not complete", options.required_faults,
                            options.required_faults == 1 ? "" : "s");
  else if (!result.is_complete(std::min<std::size_t>(result.coverage.size(), 1)))
    basis.gap = result.races.is_complete() ? "the search of single faults is not complete"
                                           : "the search for races is not complete";
  else if (result.lacks_margins)
    basis.gap = "the search for the worst timing within your bounds is not complete";
  Scenario as_run = scenario;
  as_run.duration = result.horizon;
  analysis::Verdict verdict = analysis::verdict_of(as_run, basis);
  if (!basis.has_failure && basis.gap.empty() && basis.violated.any()) {  // a shared limit has exercised its check
    verdict.result = analysis::TestResult::held;
    verdict.reason.clear();
  }
  if (options.only_expectations) verdict.checks.clear();
  require_own_faults(scenario, options, result, verdict);
  if (verdict.passed() && options.checks.none() && options.expectations.empty()) require_exercise(scenario, verdict);
  if (!verdict.passed()) return verdict;
  if (result.keeps_starts) verdict.caveats.emplace_back("no client's start time could be searched");
  for (const analysis::CheckVerdict& one : verdict.checks)
    if (one.check == Check::mutual_exclusion && !one.reason.empty()) verdict.caveats.push_back(one.reason);
  return verdict;
}

}  // namespace lockstep::explore
