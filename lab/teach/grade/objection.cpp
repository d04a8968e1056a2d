#include "lab/teach/grade/objection.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "lab/analysis/index/short_times.hpp"
#include "lab/analysis/metrics.hpp"
#include "lab/analysis/number_bounds.hpp"
#include "lab/analysis/waits.hpp"
#include "lab/scenario/format/number_bound.hpp"
#include "lab/search/explore/result.hpp"
#include "lab/teach/exercise/assessment.hpp"
#include "lab/teach/exercise/duties.hpp"
#include "lab/teach/grade/contract_rules.hpp"
#include "lab/teach/grade/plain_words.hpp"

namespace lockstep::grading {
namespace {

bool is_among(const std::vector<Check>& checks, Check check) {
  return std::find(checks.begin(), checks.end(), check) != checks.end();
}

Objection objection_of(const Violation& violation, const Scenario& scenario) {
  return {.rule = std::string(name_of(violation.check)),
          .reason = violation_text(violation),
          .missed = short_text_of(violation),
          .shown_by = scenario,
          .check = violation.check};
}

/// The first violation that the goal forbids and no injected fault excuses. `length_needed`: of a run that could tell
/// whether a wait outlasts its fault.
const Violation* forbidden_in(const Exercise& exercise, const Scenario& scenario, const Run& run,
                              Duration& length_needed) {
  using Kind = analysis::WaitVerdict::Kind;
  for (const Violation& violation : run.violations) {
    if (!is_among(exercise.goal.never, violation.check)) continue;
    const analysis::WaitVerdict wait = analysis::judge_wait(violation, scenario, run, explore::is_injected);
    if (wait.kind == Kind::failure) return &violation;
    if (wait.kind == Kind::undecided) length_needed = std::max(length_needed, wait.length_needed);
  }
  return nullptr;
}

std::string missing_failure(const Exercise& exercise, const Run& run) {
  const auto occurs = [&run](Check check) {
    return std::any_of(run.violations.begin(), run.violations.end(),
                       [check](const Violation& one) { return one.check == check; });
  };
  if (!exercise.any_of.empty() && std::none_of(exercise.any_of.begin(), exercise.any_of.end(), occurs))
    return run.violations.empty() ? "nothing goes wrong yet" : "the data is not corrupted yet";
  for (const Check check : exercise.goal.sometimes)
    if (!occurs(check)) return fmt::format("the run does not show the failure yet ({})", title_of(check));
  return "";
}

/// The beginning of the first attempt, if nobody gets the lock.
std::optional<std::size_t> missing_grant(const Run& run) {
  const std::span<const Acquisition> all = run.history.acquisitions();
  if (all.empty() || std::any_of(all.begin(), all.end(), [](const Acquisition& one) { return bool(one.granted); }))
    return std::nullopt;
  return all.front().started.fact;
}

std::string missed_number(const Exercise& exercise, const Scenario& scenario, const Run& run) {
  const Metrics metrics(run, scenario);
  for (const NumberExpectation& bound : exercise.goal.numbers) {
    const auto [found, is_met, counts_unfinished] = analysis::judge_bound(bound, metrics);
    if (is_met) continue;
    return fmt::format("{} should be {}, but {}", plain_metric(bound.metric), plain_bound(bound, scenario),
                       found ? "is " + words_of_metric(scenario, bound.metric, *found) : "the run has none");
  }
  return "";
}

std::string idle_fault_phrase(const Exercise& exercise, const Scenario& scenario, const Run& run) {
  const std::vector<std::size_t> idle = idle_faults(exercise, scenario, run);
  if (idle.size() <= exercise.idle_faults_max) return "";
  return fault_noun(scenario.faults[idle.back()]) + (run.fault_begins[idle.back()] == TrueTime::max()
                                                         ? " never happens in this run"
                                                         : " comes only when all clients are done");
}

}  // namespace

std::optional<Objection> objection_to_own_run(const Exercise& exercise, const analysis::Contract& contract,
                                              const Scenario& scenario, const Run& run) {
  const std::string reason = objection_to_run(exercise, scenario, run);
  if (reason.empty()) return broken_obligation(exercise, contract, scenario, run);
  const auto plainly = [&](std::string missed) { return Objection{"", reason, std::move(missed), scenario, false}; };
  if (run.counters.events > exercise.events_max) return plainly("the run takes too many steps");
  for (const Violation& violation : run.violations)
    if (is_among(exercise.goal.never, violation.check)) return objection_of(violation, scenario);
  const std::string idle = idle_fault_phrase(exercise, scenario, run);
  if (const std::string missed = missing_failure(exercise, run); !missed.empty())
    return plainly(idle.empty() ? missed : missed + ": " + idle);
  if (exercise.is_fix && !idle.empty()) return plainly("a fault of the exercise has to strike, but " + idle);
  if (const std::string missed = missed_number(exercise, scenario, run); !missed.empty()) {
    if (const std::optional<std::size_t> attempt = missing_grant(run))
      return Objection{.reason = reason + ": nobody gets the lock",
                       .missed = "nobody gets the lock",
                       .shown_by = scenario,
                       .has_circumstances = false,
                       .fact = attempt};
    // A broken rule of the lock says more than the number that it has spoilt.
    return broken_obligation(exercise, contract, scenario, run).value_or(plainly(missed));
  }
  if (std::optional<Unfinished> found = unfinished_client(exercise, scenario, run, false))
    return Objection{"", reason, std::move(found->what), std::move(found->scenario)};
  if (std::optional<Objection> broken = broken_obligation(exercise, contract, scenario, run)) return broken;
  if (std::optional<analysis::NoProgress> blocked =
          exercise.is_fix ? analysis::find_no_progress(scenario) : std::nullopt)
    return Objection{"", blocked->what, blocked->what, std::move(blocked->scenario), false};
  return plainly(reason);
}

std::optional<Objection> objection_to_variant(const Exercise& exercise, const analysis::Contract& contract,
                                              const Scenario& scenario, const Run& run) {
  constexpr std::uint64_t events_factor = 20;
  Duration length_needed{0};
  if (const Violation* found = forbidden_in(exercise, scenario, run, length_needed))
    return objection_of(*found, scenario);
  for (Duration length = scenario.duration; length < length_needed;) {
    Scenario longer = scenario;
    length = longer.duration = std::chrono::ceil<std::chrono::seconds>(length_needed);
    const Run whole = lockstep::run(longer, {.events_max = events_factor * exercise.events_max});
    if (const Violation* found = forbidden_in(exercise, longer, whole, length_needed))
      return objection_of(*found, longer);
  }
  if (std::optional<Objection> found = broken_obligation(exercise, contract, scenario, run)) return found;
  if (std::any_of(scenario.faults.begin(), scenario.faults.end(), explore::is_injected)) return std::nullopt;
  std::optional<Unfinished> found = unfinished_client(exercise, scenario, run, true);
  if (!found) return std::nullopt;
  return Objection{"unfinished", found->what, found->what, std::move(found->scenario)};
}

}  // namespace lockstep::grading
