#include "lab/sweep/engine/further_runs.hpp"

#include <algorithm>

#include "lab/analysis/caveats.hpp"
#include "lab/analysis/fault_effects.hpp"
#include "lab/analysis/longer_run.hpp"
#include "sim/check/conclusion.hpp"

namespace lockstep {

void count_longer_run(const Scenario& scenario, const Run& ended, AfterEnd& after) {
  const analysis::LongerRun longer = analysis::run_until_holders_finish(scenario, ended);
  if (longer.missed.none() && !longer.is_unfinished) return;
  const bool is_intact = harm_of(ended.violations) != Harm::data;
  CheckSet found = longer.missed;
  found[data_check] = is_intact && (longer.missed & analysis::checks_named("data")).any();
  found[any_check] = ended.violations.empty() && longer.missed.any();
  for (std::size_t hit = 0; hit < after.violations.size(); ++hit) after.violations[hit] += found[hit] ? 1U : 0U;
  if (found.any()) after.length_ns = std::max(after.length_ns, static_cast<std::uint64_t>(longer.duration.count()));
  if (longer.is_unfinished && is_intact && !found[data_check] && !scenario.stores.empty()) ++after.unfinished;
}

std::optional<analysis::CaveatEvidence> sampled_evidence(const Scenario& scenario, const Run& run,
                                                         std::uint64_t replication,
                                                         const analysis::CaveatEvidence& earlier) {
  // By replication, so that any split of a sweep has the same sample. That for faults is larger, because a fault may
  // seldom matter, and costs nothing once it has.
  constexpr std::uint64_t first_runs = 30, first_runs_for_faults = 200, later_stride = 50;
  if (replication < first_runs) return analysis::evidence_of(scenario, run, replication, earlier);
  if (replication >= first_runs_for_faults && replication % later_stride != 0) return std::nullopt;
  return analysis::CaveatEvidence{
      .fault_runs = 1, .faults = analysis::fault_effects(scenario, run, analysis::caveat_events_max, earlier.faults)};
}

}  // namespace lockstep
