#include "lab/sweep/engine/figures.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "lab/scenario/format/workload.hpp"

namespace lockstep {
namespace {

/// The variance of what a run counts beyond its expected share, over the mean: 1 for independent events.
/// `pairs` is the sum over the runs of count times exposure, `squares` that of the counts' squares.
double dispersion(double runs, double events, double exposure, double squares, double pairs, double exposures_squared) {
  if (runs < 2 || events <= 0 || exposure <= 0) return 1;
  const double rate = events / exposure;
  const double deviation = squares - 2 * rate * pairs + rate * rate * exposures_squared;
  return std::max(1.0, deviation / (runs - 1) / (events / runs));
}

CheckFigures figures_of(const SweepPlan& plan, const CheckTally& check, const Tally& tally) {
  CheckFigures figures{.runs = check.runs, .violations = check.violations, .examples = check.examples};
  if (tally.runs == 0) return figures;
  const auto runs = static_cast<double>(tally.runs);
  const auto events = static_cast<double>(check.violations);
  figures.per_run = Estimate{static_cast<double>(check.runs) / runs, interval_of(plan, check.runs, tally.runs)};
  if (tally.acquisitions > 0) {
    const auto grants = static_cast<double>(tally.acquisitions);
    const double spread = dispersion(runs, events, grants, to_double(check.squares), to_double(check.with_acquisitions),
                                     to_double(tally.acquisitions_squared));
    figures.per_acquisition = Estimate{events / grants, rate_interval(events, grants, spread, plan.confidence)};
  }
  if (tally.simulated_ns > 0) {
    // All runs of a point are equally long.
    const double hours = to_double(tally.simulated_ns) / 3.6e12;
    const double each = hours / runs;
    const double spread = dispersion(runs, events, hours, to_double(check.squares), events * each, runs * each * each);
    figures.per_hour = Estimate{events / hours, rate_interval(events, hours, spread, plan.confidence)};
    // Jobs arrive so regularly that their number is another measure of time.
    if (tally.jobs > 0) {
      const double share = hours / static_cast<double>(tally.jobs);
      const Estimate& hourly = *figures.per_hour;
      figures.per_job = Estimate{hourly.value * share, {hourly.interval.low * share, hourly.interval.high * share}};
    }
  }
  return figures;
}

NumberFigures figures_of(const SweepPlan& plan, const NumberQuestion& question, const NumberTally& number, std::uint64_t runs) {
  NumberFigures figures{.runs = number.runs, .holds = number.holds, .share = {}, .mean = {}};
  if (question.bound && runs > 0)
    figures.share = Estimate{static_cast<double>(number.holds) / static_cast<double>(runs),
                             interval_of(plan, number.holds, runs)};
  if (number.runs == 0) return figures;
  const auto count = static_cast<double>(number.runs);
  const double sum = to_double(number.above) - to_double(number.below);
  const double unit = question.unit == MetricUnit::duration ? 1000 : question.unit == MetricUnit::share ? 1e-9 : 1 / units_per_one(question.unit);
  Interval interval{sum / count, sum / count};
  if (number.runs > 1) interval = mean_interval(count, sum, to_double(number.squares), plan.confidence);
  figures.mean = Estimate{sum / count * unit, {interval.low * unit, interval.high * unit}};
  return figures;
}

analysis::Basis basis_of(std::span<const PointFigures> points) {
  analysis::Basis basis;
  for (const PointFigures& point : points) {
    basis.observed.merge(point.observed);
    for (const std::size_t check : check_numbers())
      if (point.checks[check].runs > 0) basis.violated.set(check);
  }
  basis.has_failure = basis.violated.any();
  if (basis.observed.lacks_grant()) basis.gap = "no client acquired a lock";
  return basis;
}

}  // namespace

PointFigures figures_of(const SweepPlan& plan, const PointResult& result) {
  const Tally& tally = result.tally;
  PointFigures figures{.runs = tally.runs};
  for (std::size_t i = 0; i < hits_in_use(); ++i) figures.checks[i] = figures_of(plan, tally.checks[i], tally);
  figures.acquisitions = tally.acquisitions;
  figures.refusals = tally.refusals;
  figures.jobs = tally.jobs;
  figures.messages = tally.messages;
  figures.requests = tally.requests;
  figures.timeouts = tally.timeouts;
  figures.finished = result.finished;
  figures.decision = result.decision;
  figures.digest = tally.digest;
  figures.observed = tally.observed;
  figures.unfired_faults = tally.unfired_faults;
  figures.after_end = tally.after_end;
  figures.unserved = tally.unserved;
  figures.evidence = tally.evidence;
  figures.costs = tally.costs;
  figures.outcomes = tally.outcomes;
  figures.all_alike = tally.runs > 1 && tally.lowest_outcome == tally.highest_outcome;
  const auto grants = static_cast<double>(tally.acquisitions);
  if (tally.latency.count() > 0) {
    figures.latency_mean_ns = to_double(tally.latency_ns) / static_cast<double>(tally.latency.count());
    figures.latency_ns = {tally.latency.quantile(0.5), tally.latency.quantile(0.9), tally.latency.quantile(0.99),
                          tally.latency.largest()};
    figures.messages_per_acquisition = static_cast<double>(tally.messages) / grants;
  }
  if (tally.simulated_ns > 0) {
    const double simulated = to_double(tally.simulated_ns);
    figures.throughput = grants / (simulated / 1e9);
    double busiest = 0;
    for (const ServerTally& server : tally.servers) {
      figures.utilisation.push_back(to_double(server.busy_ns) / simulated);
      busiest = std::max(busiest, figures.utilisation.back());
    }
    figures.busiest = busiest;
  }
  if (tally.lock_ns > 0) {
    figures.obtainable = 1 - to_double(tally.idle_ns) / to_double(tally.lock_ns);
    figures.wanted = to_double(tally.wanted_ns) / to_double(tally.lock_ns);
  }
  if (tally.fairness_runs > 0)
    figures.fairness = to_double(tally.fairness_ppb) / 1e9 / static_cast<double>(tally.fairness_runs);
  if (tally.requests > 0) figures.in_vain = static_cast<double>(tally.in_vain) / static_cast<double>(tally.requests);
  return figures;
}

std::string NumberFigures::words(MetricUnit unit) const {
  if (!pooled) return "-";
  return (pooled->is_lower_bound ? "\u2265 " : "") + mean_words(pooled->estimate(), unit) +
         (pooled->runs_needed > 0 ? " (" + runs_needed_words(*pooled) + ")" : "");
}

bool SweepReport::seen(std::size_t check) const {
  return std::any_of(figures.begin(), figures.end(),
                     [check](const PointFigures& point) { return point.checks[check].runs > 0; });
}

analysis::Verdict SweepReport::verdict() const { return analysis::verdict_of(points.front().scenario, basis_of(figures)); }

analysis::Verdict SweepReport::verdict(std::size_t point) const {
  analysis::Basis basis = basis_of({&figures[point], 1});
  if (plan.hit != any_check && basis.observed.has(analysis::Observation::run)) {
    basis.asked = analysis::checks_named(hit_name(plan.hit));
    basis.has_failure = figures[point].checks[plan.hit].runs > 0;
  }
  return analysis::verdict_of(points[point].scenario, basis);
}

SweepReport report_of(const SweepPlan& plan, const std::vector<SweepPoint>& points, const Schedule& schedule,
                      std::string version) {
  SweepReport report{.plan = plan, .points = points, .figures = {}, .version = std::move(version), .incomplete = {}};
  for (std::size_t i = 0; i < points.size(); ++i) {
    const PointResult result = schedule.result(i);
    PointFigures figures = figures_of(plan, result);
    const Tally& tally = result.tally;
    for (std::size_t q = 0; q < tally.numbers.size(); ++q) {
      figures.numbers.push_back(figures_of(plan, points[i].questions[q], tally.numbers[q], tally.runs));
      figures.numbers.back().pooled = pooled_of(points[i].questions[q], q, tally, plan.confidence);
    }
    // The end of a run always interrupts some of the clients that keep arriving.
    if (has_steady_arrivals(points[i].scenario)) figures.unserved = 0;
    report.figures.push_back(std::move(figures));
  }
  return report;
}

std::vector<std::size_t> checks_to_show(const SweepReport& report) {
  constexpr auto two_at_once = static_cast<std::size_t>(Check::mutual_exclusion);
  std::vector<std::size_t> checks;
  const auto add = [&](std::size_t check) {
    if (std::find(checks.begin(), checks.end(), check) == checks.end()) checks.push_back(check);
  };
  if (report.plan.hit != any_check || report.plan.rules.any()) add(report.plan.hit);
  for (const std::size_t check : {static_cast<std::size_t>(Check::ran_twice), data_check, two_at_once})
    if (report.seen(check)) add(check);
  for (const std::size_t check : check_numbers())
    if (report.seen(check)) add(check);
  // All of them together say something when no single one was found in as many runs.
  const auto says_more = [&](const PointFigures& point) {
    return std::none_of(checks.begin(), checks.end(),
                        [&](std::size_t check) { return point.checks[check].runs == point.checks[any_check].runs; });
  };
  if (std::any_of(report.figures.begin(), report.figures.end(), says_more)) add(any_check);
  return checks;
}

std::string_view interval_name(const SweepPlan& plan) { return plan.rules.any() ? "anytime" : "clopper-pearson"; }

}  // namespace lockstep
