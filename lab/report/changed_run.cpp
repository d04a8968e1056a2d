#include "lab/report/changed_run.hpp"

#include <boost/algorithm/string/predicate.hpp>

#include <algorithm>

#include "lab/scenario/format/caveat_kinds.hpp"
#include "lab/scenario/variant.hpp"

namespace lockstep {
namespace {

/// A number follows from a violation only if it held beside it. A limit on a cost is a requirement of its own.
bool describes_failure(const JudgedExpectation& one, const std::vector<JudgedExpectation>& before) {
  if (one.kind != JudgedExpectation::Kind::number) return one.expects_violation;
  return !is_limit_on_cost(*one.bound) &&
         std::any_of(before.begin(), before.end(),
                     [&one](const JudgedExpectation& then) { return then.text == one.text && then.held(); });
}

bool could_have_violated(const Summary& changed, const CheckSet& checks) {
  return std::any_of(changed.verdict.checks.begin(), changed.verdict.checks.end(), [&checks](const auto& one) {
    return checks[static_cast<std::size_t>(one.check)] && one.status != analysis::CheckStatus::not_exercised;
  });
}

/// A fault that waits for the failure to begin no longer fires once that is fixed. Nothing is fixed if the user has
/// moved the fault, or the end of the run.
void excuse_unfired_faults(Summary& changed, const std::vector<Change>& changes) {
  const auto moves_faults = [](const Change& one) {
    return covers("/faults", one.pointer) || one.pointer == "/duration";
  };
  const auto is_removed = [](const JudgedExpectation& one) {
    return one.outcome == JudgedExpectation::Outcome::removed;
  };
  const bool has_nothing_to_test = std::all_of(changed.expectations.begin(), changed.expectations.end(), is_removed);
  const bool has_same_faults = std::none_of(changes.begin(), changes.end(), moves_faults);
  for (analysis::Caveat& caveat : changed.caveats)
    if (has_nothing_to_test ||
        (has_same_faults && (caveat.kind == CaveatKind::unfired_fault || caveat.kind == CaveatKind::late_fault)))
      caveat.voids_pass = false;
}

}  // namespace

bool sets_expectation(const Change& change) {
  const std::string path = change.pointer + '/';
  return path == "/experiment/" || (boost::contains(path, "/expect/") && !boost::contains(path, "/expect/caveats/"));
}

bool lacks_expected_violation(const Summary& changed, const std::vector<Change>& changes) {
  // What the user has just asked for is no description of the failure.
  if (changes.empty() || std::any_of(changes.begin(), changes.end(), sets_expectation)) return false;
  return std::any_of(changed.expectations.begin(), changed.expectations.end(), [](const JudgedExpectation& one) {
    return one.expects_violation && one.outcome == JudgedExpectation::Outcome::failed;
  });
}

void excuse_removed_violations(Summary& changed, const Scenario& scenario, const Run& run, const Scenario& unchanged,
                               const std::vector<Change>& changes) {
  const Run before = lockstep::run(unchanged);
  const bool has_fewer = (violated_checks(run) & ~violated_checks(before)).none() &&
                         run.trace.end().since_zero() >= scenario.duration && lack_of_progress(scenario, run).empty();
  if (changed.judgement.result != Judgement::Result::mended && !has_fewer) return;
  const std::vector<JudgedExpectation> then = judge(unchanged, before, Metrics(before, unchanged));
  for (JudgedExpectation& one : changed.expectations) {
    const bool is_unchanged = one.kind != JudgedExpectation::Kind::sometimes || !one.points.empty() ||
                              (one.checks & violated_checks(before)).any();
    if (one.outcome != JudgedExpectation::Outcome::failed || !is_unchanged || !describes_failure(one, then)) continue;
    one.outcome = JudgedExpectation::Outcome::removed;
    // Otherwise it would vouch for the other expectations of a run in which nothing can go wrong.
    if (one.points.empty()) one.was_exercised = could_have_violated(changed, one.checks);
  }
  excuse_unfired_faults(changed, changes);
}

}  // namespace lockstep
