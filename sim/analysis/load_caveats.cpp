#include "sim/analysis/load_caveats.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "sim/analysis/caveats.hpp"
#include "sim/analysis/programs.hpp"
#include "sim/check/words.hpp"
#include "sim/input/limits.hpp"
#include "sim/scenario/format/number_bound.hpp"
#include "sim/scenario/format/workload.hpp"

namespace lockstep::analysis {

std::vector<Caveat> caveats_of_load(const Scenario& scenario, const Expectations& expect, const cost::Load& load,
                                    Duration length, bool needs_lasting_work) {
  std::vector<Caveat> caveats;
  const auto add = [&](CaveatKind kind, std::string text) -> Caveat& {
    return caveats.emplace_back(caveat_about(expect, kind, "", std::move(text)));
  };
  // The points of a sweep share a sentence, so only that of a single run has its numbers.
  const bool is_one = load.runs == 1;
  if (2 * load.overloaded > load.runs)
    add(CaveatKind::overloaded,
        "the lock is overloaded: the queue keeps growing" +
            (is_one ? fmt::format(", to {} of {} acquires", load.waiting_at_end, load.acquires) : "") +
            ", so a longer run has longer waits");
  else if (load.is_overloaded())
    add(CaveatKind::overloaded,
        "the queue is still growing when the runs end: the lock is overloaded, or the runs are too short for a steady "
        "state");
  else if (100 * load.queued > load.acquires)
    add(CaveatKind::client_limit,
        "over 1 % of the arrivals waited for a free client, so \"max_clients\" decides their waits. Raise it, unless "
        "your pool has that size");
  if (needs_lasting_work && !has_endless_work(scenario) && 2 * load.ended_early > load.runs) {
    const std::string when =
        is_one ? fmt::format("after {} of {}", words_of(Duration(load.active_ms * 1'000'000)), words_of(length))
               : "long before the end of the run";
    add(CaveatKind::workload_ended,
        scenario.arrivals.empty()
            ? fmt::format("the clients were done {}, so throughput counts idle time. Let them loop", when)
            : fmt::format("the arrivals ran out {}. Leave out \"count\" for arrivals without end", when));
  }
  if (const Duration traced = traced_length(scenario); traced < length) {
    const std::string limit = fmt::format("only the first {} of {} are traced ({:.0f} arrivals)", words_of(traced),
                                          words_of(length), limits::traced_arrivals);
    if (load.late_overlaps > 0) {
      Caveat& caveat = add(CaveatKind::partly_checked, "Two holders occurred, but cannot be shown: " + limit);
      caveat.is_intended = false;
      caveat.duration_needed = length;
    } else {
      add(CaveatKind::partly_checked, limit + (load.runs == 0 ? ", and the rest is not simulated here"
                                                              : ". The costs and the check for two holders cover the "
                                                                "whole run, but no other check or count does"));
    }
  }
  return caveats;
}

bool needs_end_of_outage(const NumberExpectation& bound, const Scenario& scenario) {
  const std::optional<CostMetric> cost = cost_metric(bound.metric);
  return cost && !holds(bound, HUGE_VAL) &&
         (cost->kind == CostMetric::Kind::longest_outage || (cost->is_wait() && has_endless_arrivals(scenario)));
}

Caveat caveat_of_unfinished_outage(const Expectations& expect) {
  return caveat_about(expect, CaveatKind::ends_too_soon, "",
                      "a run ends during its longest outage, so a limit on outages or waits may only seem to hold. Use "
                      "a longer duration");
}

std::vector<Caveat> caveats_of_load(const Scenario& scenario, const Run& run) {
  const std::vector<NumberExpectation>& bounds = scenario.expect.numbers;
  const bool asks_throughput = std::any_of(bounds.begin(), bounds.end(),
                                           [](const NumberExpectation& one) { return one.metric == "throughput"; });
  const bool limits_outage = std::any_of(
      bounds.begin(), bounds.end(), [&](const NumberExpectation& one) { return needs_end_of_outage(one, scenario); });
  if (!asks_throughput && !limits_outage && !has_steady_arrivals(scenario)) return {};
  const std::shared_ptr<const cost::Costs> costs = cost::costs_of(run, scenario, {});
  cost::Load load;
  const bool is_cut = run.costs == nullptr && costs->length == traced_length(scenario);
  if (!is_cut || costs->length == scenario.duration) load.add(*costs, run, scenario);
  std::vector<Caveat> caveats =
      caveats_of_load(scenario, scenario.expect, load, is_cut ? scenario.duration : costs->length, asks_throughput);
  if (limits_outage && load.ended_in_outage > 0) caveats.push_back(caveat_of_unfinished_outage(scenario.expect));
  return caveats;
}

}  // namespace lockstep::analysis
