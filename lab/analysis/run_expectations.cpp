#include "lab/analysis/run_expectations.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "lab/analysis/longer_run.hpp"
#include "lab/analysis/progress.hpp"
#include "lab/input/limits.hpp"
#include "lab/input/units.hpp"
#include "lab/scenario/format/workload.hpp"
#include "sim/check/conclusion.hpp"
#include "sim/check/violation_text.hpp"

namespace lockstep::analysis {
namespace {

using Expected = JudgedExpectation;

struct Continuation {
  CheckSet violated{};   ///< of the open checks
  Duration duration{0};  ///< that shows them
  Observations observed{};
  Duration observed_by{0};  ///< the shortest run that had all of that
};

std::uint64_t planned_acquires(const std::vector<Step>& steps) {
  std::uint64_t count = 0;
  for (const Step& step : steps)
    count += step.kind == StepKind::acquire ? 1 : step.times.value_or(1) * planned_acquires(step.body);
  return count;
}

/// Needs: no client works for ever. A client that has given up counts as unfinished, which only costs a longer run.
bool has_unfinished_client(const Scenario& scenario, const Run& run) {
  std::uint64_t planned = 0;
  for (const ClientSpec& client : scenario.clients) planned += planned_acquires(client.does);
  const std::span<const Acquisition> all = run.history.acquisitions();
  return all.size() < planned || std::any_of(all.begin(), all.end(), [](const Acquisition& one) {
           return !one.released && !one.refused && !one.crashed;
         });
}

/// A wait that has begun by the end counts only after its bound. Half a bound more is for clients that retry seldom.
Duration time_for_waits(const Scenario& scenario, const CheckSet& open) {
  Duration needed{0};
  for (const auto& [check, bound] :
       {std::pair(Check::stuck_lock, scenario.bounds.stuck_lock), {Check::starvation, scenario.bounds.starvation}})
    if (open[static_cast<std::size_t>(check)] && bound < limits::duration) needed = std::max(needed, bound + bound / 2);
  return needed;
}

Duration round_up(Duration length) {
  return length > 1min ? Duration(std::chrono::ceil<std::chrono::minutes>(length))
                       : std::chrono::ceil<std::chrono::seconds>(length);
}

bool can_be_continued(const Scenario& scenario, const Run& run) {
  return is_repeatable(scenario, run) && run.trace.is_whole();
}

/// Work without end has violations in a long enough run, so there only those count that were under way at the end.
Continuation continue_run(const Scenario& scenario, const Run& ended, const CheckSet& open) {
  constexpr std::uint64_t events_to_go_on = 50'000, events_max = 1'000'000;
  const bool is_endless = has_endless_work(scenario);
  const UnwordedViolations unworded;
  Continuation found;
  Scenario longer = scenario;
  try {
    if (is_endless && ended.counters.events < events_max) {
      const LongerRun finished = run_until_holders_finish(scenario, ended);
      found = {finished.missed & open, finished.duration};
    }
    const Duration length = ended.trace.end().since_zero(), waits = time_for_waits(scenario, open);
    bool is_unfinished = !is_endless && has_unfinished_client(scenario, ended);
    if (!is_unfinished && waits == 0s) return found;
    for (const int times : {2, 8, 64, 512}) {
      longer.duration =
          std::min(round_up(std::max(length + waits, is_unfinished ? length * times : 0s)), limits::duration);
      const Run again = run(
          longer, {.seed = ended.seed, .events_max = 2 * ended.counters.events + events_max, .defers_digest = true});
      const Observations earlier = found.observed;
      found.observed.merge(Observations(again));
      if (found.observed != earlier) found.observed_by = longer.duration;
      for (const Violation& one : again.violations) {
        const auto check = static_cast<std::size_t>(one.check);
        if (!open[check] || found.violated[check] ||
            (is_endless && (!is_liveness(one.check) || one.at > ended.trace.end())))
          continue;
        found.violated.set(check);
        found.duration = std::max(found.duration, longer.duration);
      }
      is_unfinished = is_unfinished && has_unfinished_client(scenario, again);
      if (!is_unfinished || found.violated == open ||
          again.counters.events > 4 * ended.counters.events + events_to_go_on)
        break;
    }
  } catch (const RunError&) {
    return found;  // too much work, or an error of a user's lock after the end, which is none of this run
  }
  return found;
}

void learn_from(const Continuation& continued, const CheckSet& open, const Scenario& scenario, const Run& run,
                Verdict& verdict) {
  Observations observed(run);
  observed.merge(continued.observed);
  const Verdict longer = verdict_of(scenario, Basis{.observed = observed});
  for (std::size_t i = 0; i < verdict.checks.size(); ++i) {
    CheckVerdict& one = verdict.checks[i];
    if (continued.violated[static_cast<std::size_t>(one.check)]) {
      one.status = CheckStatus::not_exercised;
      one.reason = "the run ends before it happens";
    } else if (open[static_cast<std::size_t>(one.check)] && longer.checks[i].status == CheckStatus::held) {
      one.status = CheckStatus::held;
      one.reason.clear();
    }
  }
}

/// What the continued run has shown replaces the guesses about it. Returns the one caveat that says so.
const Caveat& replace_doubts(const Continuation& continued, const Scenario& scenario, std::vector<Caveat>& caveats) {
  bool is_intended = is_declared(scenario.expect, CaveatKind::ends_too_soon);
  const bool is_only_about_waits =
      (continued.violated & (checks_named("data") | checks_named("mutual_exclusion"))).none();
  std::erase_if(caveats, [&](const Caveat& one) {
    is_intended |= is_only_about_waits && one.kind == CaveatKind::outage && one.is_intended;
    return one.kind == CaveatKind::ends_too_soon || (one.kind == CaveatKind::outage && one.duration_needed > 0s);
  });
  return *caveats.insert(caveats.begin(),
                         {.kind = CaveatKind::ends_too_soon,
                          .text = fmt::format("The run has a violation after its end: {}. A duration of {} shows it",
                                              check_titles(continued.violated), format_duration(continued.duration)),
                          .is_intended = is_intended,
                          .duration_needed = continued.duration});
}

void judge_by_continuation(Expected& one, const Caveat& told, bool counts) {
  const std::string duration = format_duration(told.duration_needed);
  one.found = "it happens when the run is continued to " + duration;
  if (counts) {
    one.outcome = one.expects_violation ? Expected::Outcome::held : Expected::Outcome::failed;
    return;
  }
  one.outcome = Expected::Outcome::undecided;
  one.found = "it happens only after the end of the run";
  one.remedy = "Use a duration of " + duration;
  one.caveat = {CaveatKind::ends_too_soon};
}

void judge_exercise(Expected& one, const Verdict& verdict, const Expectations& declared) {
  if (one.outcome != Expected::Outcome::held || one.expects_violation || one.checks.none()) return;
  // A long run can always show a stuck lock. That alone does not make "no violation" mean much.
  const CheckSet asked = one.checks.count() > 1 ? checks_named("mutual_exclusion") : one.checks;
  const auto check = std::find_if(verdict.checks.begin(), verdict.checks.end(), [&asked](const CheckVerdict& each) {
    return asked[static_cast<std::size_t>(each.check)];
  });
  if (check == verdict.checks.end() || check->status != CheckStatus::not_exercised) return;
  set_not_exercised(one, check->reason, declared);
  // A number also describes the run, so it gets no note of its own.
  if (one.kind == Expected::Kind::number) one.outcome = Expected::Outcome::held;
}

/// That a check was not exercised is only a caveat. But here it is the clients that keep it from failing.
void doubt_if_clients_gave_up(Expected& one, const Scenario& scenario, const Run& run) try {
  if (one.outcome != Expected::Outcome::not_exercised || one.is_intended || one.checks != checks_named("stuck_lock"))
    return;
  const Duration longer = run.trace.end().since_zero() + time_for_waits(scenario, one.checks);
  if (const auto client = client_that_hides_stuck_lock(scenario, run, std::min(longer, limits::duration))) {
    one.outcome = Expected::Outcome::undecided;
    one.found = fmt::format("it happens if {} does not give up", *client);
    one.remedy = R"(Set "retry_count" to "forever", and acquire without "within")";
  }
} catch (const RunError&) {
  return;  // of a run that the user has not asked for
}

}  // namespace

Duration duration_that_decides(const Scenario& scenario, const Run& ended, const CheckSet& checks) {
  if ((violated_checks(ended) & checks).any() || !can_be_continued(scenario, ended)) return 0s;
  const Continuation continued = continue_run(scenario, ended, checks);
  if (continued.violated.any()) return continued.duration;
  const Verdict before = verdict_of(scenario, ended);
  Verdict after = before;
  learn_from(continued, checks, scenario, ended, after);
  const auto has_same_status = [](const CheckVerdict& a, const CheckVerdict& b) { return a.status == b.status; };
  const bool is_same = std::equal(before.checks.begin(), before.checks.end(), after.checks.begin(), has_same_status);
  return is_same ? 0s : continued.observed_by;
}

RunExpectations expectations_of(const Scenario& scenario, const Run& run, const Metrics& metrics, Verdict& verdict,
                                std::uint64_t events_max) {
  RunExpectations judged{.expectations = judge(scenario, run, metrics)};
  CheckSet open;
  for (const Expected& one : judged.expectations)
    if (one.kind != Expected::Kind::number && one.held() != one.expects_violation) open |= one.checks;
  const bool can_continue = open.any() && can_be_continued(scenario, run);
  const Continuation continued = can_continue ? continue_run(scenario, run, open) : Continuation();
  // A run without any grant has tested nothing, whatever follows its end.
  if (can_continue) learn_from(continued, Observations(run).lacks_grant() ? CheckSet() : open, scenario, run, verdict);
  judged.caveats = caveats_of(scenario, run, verdict, events_max);
  const Caveat* const told = continued.violated.any() ? &replace_doubts(continued, scenario, judged.caveats) : nullptr;
  const bool counts = has_default_duration(scenario) && run.trace.end().since_zero() >= scenario.duration;
  for (Expected& one : judged.expectations) {
    const bool is_late =
        told != nullptr && one.kind != Expected::Kind::number && (one.checks & continued.violated).any();
    if (is_late && (one.expects_violation || !told->is_intended))
      judge_by_continuation(one, *told, counts);
    else if (!is_late)
      judge_exercise(one, verdict, scenario.expect);
    if (can_continue) doubt_if_clients_gave_up(one, scenario, run);
    apply_caveats(one, judged.caveats);
  }
  std::erase_if(judged.caveats, [&continued](const Caveat& one) {
    return one.kind == CaveatKind::not_exercised && (checks_named(one.subjects.front()) & continued.violated).any();
  });
  return judged;
}

}  // namespace lockstep::analysis
