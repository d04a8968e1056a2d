#include "sim/report/changed_run.hpp"

#include <algorithm>
#include <set>

namespace lockstep {
namespace {

/// A number follows from a violation only if it held beside it. A limit on a cost is a requirement of its own.
bool describes_failure(const JudgedExpectation& one, const std::vector<JudgedExpectation>& before) {
  if (one.kind != JudgedExpectation::Kind::number) return one.expects_violation;
  return !is_limit_on_cost(*one.bound) &&
         std::any_of(before.begin(), before.end(),
                     [&one](const JudgedExpectation& then) { return then.text == one.text && then.held(); });
}

/// Turning a client away also removes its violations.
bool serves_same_clients(const Run& before, const Run& after) {
  const auto holders = [](const Run& run) {
    std::set<std::string_view> names;
    for (const Holding& hold : run.history.beliefs()) names.insert(run.trace.name_of(hold.client));
    return names;
  };
  const std::set<std::string_view> then = holders(before), now = holders(after);
  return std::includes(now.begin(), now.end(), then.begin(), then.end());
}

}  // namespace

bool lacks_expected_violation(const Summary& changed) {
  return std::any_of(changed.expectations.begin(), changed.expectations.end(), [](const JudgedExpectation& one) {
    return one.expects_violation && one.outcome == JudgedExpectation::Outcome::failed;
  });
}

void excuse_removed_violations(Summary& changed, const Scenario& scenario, const Run& run, const Scenario& unchanged) {
  const Run before = lockstep::run(unchanged);
  const bool has_fewer = (violated_checks(run) & ~violated_checks(before)).none() && serves_same_clients(before, run) &&
                         run.trace.end().since_zero() >= scenario.duration && lack_of_progress(scenario, run).empty();
  if (changed.judgement.result != Judgement::Result::mended && !has_fewer) return;
  const std::vector<JudgedExpectation> then = judge(unchanged, before, Metrics(before, unchanged));
  for (JudgedExpectation& one : changed.expectations) {
    const bool is_unchanged = one.kind != JudgedExpectation::Kind::sometimes || !one.points.empty() ||
                              (one.checks & violated_checks(before)).any();
    if (one.outcome == JudgedExpectation::Outcome::failed && is_unchanged && describes_failure(one, then))
      one.outcome = JudgedExpectation::Outcome::removed;
  }
  // A fault that waits for the failure to begin no longer fires.
  for (analysis::Caveat& caveat : changed.caveats) caveat.voids_pass = false;
}

}  // namespace lockstep
