#include "lab/sweep/engine/probability.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "lab/analysis/caveats.hpp"
#include "lab/input/units.hpp"
#include "lab/scenario/program_name.hpp"
#include "lab/sweep/engine/crew.hpp"
#include "lab/sweep/engine/figures.hpp"
#include "lab/sweep/engine/seeds.hpp"
#include "lab/scenario/variation.hpp"

namespace lockstep {

void doubt_identical_runs(JudgedExpectation& judged, const PointFigures& figures, const Expectations& declared) {
  if (judged.outcome != JudgedExpectation::Outcome::held || !figures.all_alike) return;
  set_not_exercised(judged, "every seed gave the same result, so the runs tested only one timing", declared);
  judged.outcome = JudgedExpectation::Outcome::undecided;
  judged.was_exercised = true;
  judged.remedy = "Draw delays, start times or faults from a distribution, or search with explore";
}

std::vector<JudgedExpectation> judge_probabilities(const Scenario& scenario, const RunOptions& options,
                                                   std::size_t jobs, const std::function<bool()>& is_interrupted,
                                                   std::vector<analysis::Caveat>& caveats) {
  std::vector<JudgedExpectation> judged;
  if (scenario.expect.probabilities.empty()) return judged;
  std::vector<SweepPoint> points(1);
  points.front().scenario = scenario;
  points.front().scenario.seed = options.seed.value_or(scenario.seed);
  std::vector<Batch> done;  // the runs for one claim serve the next one too

  for (const ProbabilityExpectation& expectation : scenario.expect.probabilities) {
    SweepPlan plan;
    plan.file = scenario.file;
    plan.lock_command = scenario.lock_command;
    plan.until = options.until;
    plan.runs = scenario.expect.runs;
    plan.hit = expectation.check ? static_cast<std::size_t>(*expectation.check) : any_check;
    plan.confidence = expectation.claim.confidence;
    plan.rules.claim = expectation.claim;
    Schedule schedule(plan, {done});
    CrewWatcher watcher;
    watcher.keep = [&done](const SweepTask&, const Batch& batch) -> std::optional<std::string> {
      done.push_back(batch);
      return std::nullopt;
    };
    watcher.should_stop = is_interrupted;
    work_off(plan, points, schedule, jobs, watcher);

    const PointResult result = schedule.result(0);
    const CheckTally& check = result.tally.checks[plan.hit];
    const Interval bounds = decided_bounds(check.runs, result.tally.runs, plan.confidence);
    using enum JudgedExpectation::Outcome;
    JudgedExpectation one{.text = fmt::format("probability {} {}", hit_name(plan.hit), expectation.claim.text),
                          .outcome = result.decision == Decision::yes ? held : result.decision == Decision::no ? failed : undecided,
                          .kind = JudgedExpectation::Kind::probability,
                          .checks = analysis::checks_named(hit_name(plan.hit)),
                          .expects_violation = !expectation.claim.below};
    one.found = fmt::format("found {} of {} runs: ", check.runs, result.tally.runs);
    const bool is_below = expectation.claim.below == (result.decision == Decision::yes);
    if (result.decision == Decision::undecided) {
      one.found += fmt::format("from {} to {}", short_number(bounds.low), short_number(bounds.high));
      one.remedy = R"(Raise "runs" in "expect")";
    } else {
      one.found +=
          fmt::format("{} {}", is_below ? "below" : "above", short_number(is_below ? bounds.high : bounds.low));
    }
    const SweepReport report = report_of(plan, points, schedule, "");
    const AfterEnd& late = result.tally.after_end;
    if (one.held() && decide(expectation.claim, check.runs + late.of(plan.hit), result.tally.runs) != Decision::yes) {
      one.outcome = undecided;
      one.found = fmt::format("found in {} of {} runs, but in {} more after their end", check.runs, result.tally.runs,
                              late.of(plan.hit));
      one.remedy = "Use a duration of " + format_duration(Duration(static_cast<std::int64_t>(late.length_ns)));
      one.caveat = {CaveatKind::ends_too_soon};
      one.is_intended = analysis::is_declared(scenario.expect, CaveatKind::ends_too_soon);
    } else if (const std::string gap = report.verdict(0).reason; !gap.empty() && one.held())
      set_not_exercised(one, gap, scenario.expect);
    else if (!gap.empty())
      one.found += ", but " + gap;
    doubt_identical_runs(one, report.figures.front(), scenario.expect);
    apply_caveats(one, caveats);
    if (one.outcome == failed && expectation.claim.below && !check.examples.empty())
      one.command = fmt::format("{} run {}{} --seed {}", program_name(), shell_word(scenario.file) + lock_command_flag(scenario.lock_command),
                                options.changes, replication_seed(points.front().scenario.seed, check.examples.front()));
    const std::vector<std::uint64_t>& unfired = report.figures.front().unfired_faults;
    for (analysis::Caveat& caveat : caveats)
      caveat.voids_pass &= std::any_of(unfired.begin(), unfired.end(), [&](std::uint64_t fault) {
        return std::count(caveat.subjects.begin(), caveat.subjects.end(), scenario.faults[static_cast<std::size_t>(fault)].name) > 0;
      });
    judged.push_back(std::move(one));
  }
  return judged;
}

}  // namespace lockstep
