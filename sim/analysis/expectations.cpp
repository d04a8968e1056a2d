#include "sim/analysis/expectations.hpp"

#include <fmt/format.h>

#include "sim/analysis/number_bounds.hpp"
#include "sim/check/words.hpp"
#include "sim/scenario/cost/costs.hpp"

namespace lockstep {
namespace {

const Violation* first_of(const Run& run, Check check) {
  const Violation* first = nullptr;
  for (const Violation& violation : run.violations)
    if (violation.check == check && (first == nullptr || violation.at < first->at)) first = &violation;
  return first;
}

bool is_violated(const Run& run, Check check) {
  return first_of(run, check) != nullptr || (check == Check::mutual_exclusion && run.late_overlaps() > 0);
}

std::string times(std::int64_t n) {
  if (n == 1) return "once";
  if (n == 2) return "twice";
  return fmt::format("{} times", n);
}

std::string what_happened(const Run& run, const Metrics& metrics, Check check) {
  const Violation* first = first_of(run, check);
  if (first == nullptr && is_violated(run, check))
    return fmt::format("it happened {} after the end of the trace, first at {}",
                       times(static_cast<std::int64_t>(run.late_overlaps())), words_of(run.costs->locks.first_overlap));
  if (first == nullptr) return "it never happened";
  const std::int64_t count = metrics.value("violations." + std::string(name_of(check))).value_or(0);
  if (count == 1) return fmt::format("it happened once: {}", first->text);
  return fmt::format("it happened {}, first at {}: {}", times(count), words_of(first->at), first->text);
}

JudgedExpectation judge_number(const Scenario& scenario, const NumberExpectation& expectation, const Metrics& metrics) {
  const analysis::JudgedNumber found = analysis::judge_bound(expectation, metrics);
  if (!found.value) return {.text = expectation.text, .held = false, .found = "this run has no such metric"};
  const bool omits_refusals = expectation.metric.starts_with("acquire_latency.") && metrics.value("refusals") > 0;
  return {.text = expectation.text,
          .held = found.holds,
          .found = "found " + words_of_metric(scenario, expectation.metric, *found.value) +
                   (found.counts_unfinished ? " or more, with the waits that are unfinished"
                    : omits_refusals        ? ", without the acquires that were refused" : "")};
}

}  // namespace

std::vector<JudgedExpectation> judge(const Scenario& scenario, const Run& run, const Metrics& metrics) {
  std::vector<JudgedExpectation> judged;
  for (const Check check : scenario.expect.never)
    judged.push_back({.text = "never " + std::string(name_of(check)),
                      .held = !is_violated(run, check),
                      .found = what_happened(run, metrics, check),
                      .voided_by = IntendedCaveat{CaveatKind::not_exercised, std::string(name_of(check))}});
  for (const Check check : scenario.expect.sometimes)
    judged.push_back({.text = "sometimes " + std::string(name_of(check)),
                      .held = is_violated(run, check),
                      .found = what_happened(run, metrics, check)});
  for (const NumberExpectation& expectation : scenario.expect.numbers)
    judged.push_back(judge_number(scenario, expectation, metrics));
  return judged;
}

}  // namespace lockstep
