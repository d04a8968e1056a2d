#include "lab/analysis/load_caveats.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "lab/analysis/caveats.hpp"
#include "lab/scenario/format/number_bound.hpp"
#include "lab/scenario/format/workload.hpp"
#include "sim/check/words.hpp"

namespace lockstep::analysis {

std::optional<bool> queue_grows_in_longer_run(const Scenario& scenario, const Run& ended) try {
  constexpr int times = 8;
  constexpr std::uint64_t events_max = 2'000'000;  // a run with more is long enough to tell by itself
  if (!has_endless_arrivals(scenario) || ended.counters.events > events_max / times || !ended.trace.is_whole())
    return std::nullopt;
  // Waiters that retry make an overloaded run costly, so it ends once their number is beyond all chance.
  std::int64_t started = 0, waiting = 0, waiting_at_end = 0;
  bool has_grown = false;
  const RunObserver until_grown = [&](const RunProgress& now) {
    if (now.fact == nullptr) return WatchWord::go_on;
    const FactKind kind = now.fact->kind;
    started += kind == FactKind::acquire_started ? 1 : 0;
    waiting += kind == FactKind::acquire_started ? 1 : kind == FactKind::granted || kind == FactKind::refused ? -1 : 0;
    if (now.at <= ended.trace.end()) waiting_at_end = waiting;
    has_grown = now.at.ns() > 2 * ended.trace.end().ns() && waiting > 2 * waiting_at_end &&
                waiting * waiting > 6 * started + 100;
    return has_grown ? WatchWord::give_up : WatchWord::go_on;
  };
  Scenario longer = scenario;
  longer.duration = ended.trace.end().since_zero() * times;
  const Run again = run(longer, {.seed = ended.seed,
                                 .observers = {until_grown},
                                 .events_max = 2 * events_max,
                                 .defers_digest = true,
                                 .retiring = Retiring()});
  if (has_grown) return true;
  cost::Load load;
  load.add(*cost::costs_of(again, longer, {}), longer);
  return load.is_overloaded();
} catch (const RunError&) {
  return std::nullopt;
}

std::vector<Caveat> caveats_of_load(const Scenario& scenario, const Expectations& expect, const cost::Load& load,
                                    std::optional<bool> queue_grows, Duration length, bool needs_lasting_work) {
  std::vector<Caveat> caveats;
  const auto add = [&](CaveatKind kind, const std::string& finding, const std::string& advice = "") -> Caveat& {
    Caveat& caveat = caveats.emplace_back(caveat_about(expect, kind, "", Bias{finding, advice}.text()));
    caveat.finding = finding;
    return caveat;
  };
  // The points of a sweep share a sentence, so only that of a single run has its numbers.
  const bool is_one = load.runs == 1;
  if (2 * load.overloaded > load.runs)
    add(CaveatKind::overloaded,
        "the lock is overloaded: the queue keeps growing" +
            (is_one ? fmt::format(", to {} of {} acquires", load.waiting_at_end, load.acquires) : "") +
            ", so a longer run has longer waits")
        .is_about_waits = true;
  else if (queue_grows == true)
    add(CaveatKind::overloaded, "the lock is overloaded: the queue keeps growing, so a longer run has longer waits")
        .is_about_waits = true;
  else if (!queue_grows && load.is_overloaded())
    add(CaveatKind::overloaded,
        "the queue is still growing when the runs end: the lock is overloaded, or the runs are too short for a steady "
        "state")
        .is_about_waits = true;
  else if (100 * load.queued > load.acquires)
    add(CaveatKind::client_limit,
        "over 1 % of the arrivals waited for a free client, so \"max_clients\" decides their waits",
        "Raise it, unless your pool has that size");
  if (needs_lasting_work && !has_endless_work(scenario) && 2 * load.ended_early > load.runs) {
    const std::string when =
        is_one ? fmt::format("after {} of {}", words_of(Duration(load.active_ms * 1'000'000)), words_of(length))
               : "long before the end of the run";
    if (scenario.arrivals.empty())
      add(CaveatKind::workload_ended, fmt::format("the clients were done {}, so throughput counts idle time", when),
          "Let them loop");
    else
      add(CaveatKind::workload_ended, "the arrivals ran out " + when, "Leave out \"count\" for arrivals without end");
  }
  // A journal of 0.8 has runs that were checked for so many arrivals, and a little more.
  if (constexpr std::uint64_t checked = 50'000;
      load.checked_whole == 0 && has_endless_arrivals(scenario) && load.acquires > (checked + 50) * load.runs)
    add(CaveatKind::partly_checked,
        fmt::format("an earlier version made these runs, and checked only their first {} arrivals{}", checked,
                    load.late_overlaps > 0 ? ". Two holders occurred later" : ""),
        "Sweep again");
  return caveats;
}

Bias bias_of(const CostMetric& metric, const Scenario& scenario, const cost::Load& load) {
  using enum CostMetric::Kind;
  constexpr std::uint64_t acquires_min = 20;  // fewer are a story, whose numbers are no statistics
  if (load.runs == 0 || load.acquires < acquires_min * load.runs) return {};
  const auto is_usual = [&load](std::uint64_t runs) { return 2 * runs > load.runs; };
  const bool is_over_acquires = metric.kind == served || (metric.is_wait() && metric.rank < CostMetric::all);
  if (metric.kind == fairness && has_endless_arrivals(scenario))
    return {"fairness leaves out the arrivals, and compares only the other clients"};
  if (metric.kind == fairness && !has_endless_work(scenario) && load.refused + load.waiting_at_end == 0)
    return {"all clients finish their work, so fairness does not depend on the lock", "Let them loop"};
  if (metric.kind == longest_outage && is_usual(load.stalled_by_holder))
    return {"a holder kept the others waiting for over a tenth of the run, which is no outage as long as it runs"};
  if (is_over_acquires && is_usual(load.stalled) && has_endless_work(scenario) && !has_endless_arrivals(scenario) &&
      !scenario.jobs)
    return {
        "nothing was granted for over a tenth of the run, but blocked clients stop asking, so few acquires show it "
        "(coordinated omission)",
        "Use arrivals at a \"rate\""};
  if (is_over_acquires && metric.is_wait() && 10 * load.refused > load.acquires)
    return {"over a tenth of the acquires were refused and have no wait. \"served\" counts them"};
  if (is_over_acquires && metric.kind == wait_percentile &&
      static_cast<double>(load.refused) / static_cast<double>(load.acquires) >
          1 - static_cast<double>(metric.rank) / CostMetric::all)
    return {"more acquires were refused than lie above the percentile, and they have no wait. \"served\" counts them"};
  if ((is_over_acquires || metric.kind == throughput || metric.kind == makespan) && is_usual(load.overlapped))
    return {"two holders make the lock look fast"};
  return {};
}

void add_caveats_of_bound(const NumberExpectation& bound, const Scenario& scenario, const Expectations& expect,
                          const cost::Load& load, std::vector<Caveat>& caveats) {
  const std::optional<CostMetric> cost = cost_metric(bound.metric);
  // One that expects the lock to be bad gains nothing from a bias.
  if (!cost || holds(bound, is_more_better(bound.metric) == true ? 0 : HUGE_VAL)) return;
  const auto add = [&](CaveatKind kind, const Bias& bias) {
    if (bias.finding.empty() || std::ranges::count(caveats, bias.text(), &Caveat::text) > 0) return;
    Caveat& caveat = caveats.emplace_back(caveat_about(expect, kind, "", bias.text()));
    caveat.finding = bias.finding;
    caveat.is_about_waits = kind == CaveatKind::ends_too_soon;
  };
  add(CaveatKind::biased_metric, bias_of(*cost, scenario, load));
  // Other clients that still wait have a caveat of their own.
  if (load.ended_in_outage > 0 &&
      (cost->kind == CostMetric::Kind::longest_outage || (cost->is_wait() && has_endless_arrivals(scenario))))
    add(CaveatKind::ends_too_soon,
        {"a run ends during its longest outage, so a limit on outages or waits may only seem to hold"});
}

std::vector<Caveat> caveats_of_load(const Scenario& scenario, const Run& run) {
  const std::vector<NumberExpectation>& bounds = scenario.expect.numbers;
  const bool asks_throughput = std::any_of(bounds.begin(), bounds.end(),
                                           [](const NumberExpectation& one) { return one.metric == "throughput"; });
  const bool limits_cost = std::any_of(
      bounds.begin(), bounds.end(), [&](const NumberExpectation& one) { return cost_metric(one.metric).has_value(); });
  if (!limits_cost && !has_steady_arrivals(scenario)) return {};
  const std::shared_ptr<const cost::Costs> costs = cost::costs_of(run, scenario, {});
  cost::Load load;
  load.add(*costs, scenario);
  std::vector<Caveat> caveats =
      caveats_of_load(scenario, scenario.expect, load,
                      limits_cost && !load.is_overloaded() ? queue_grows_in_longer_run(scenario, run) : std::nullopt,
                      costs->length, asks_throughput);
  for (const NumberExpectation& bound : bounds) add_caveats_of_bound(bound, scenario, scenario.expect, load, caveats);
  return caveats;
}

}  // namespace lockstep::analysis
