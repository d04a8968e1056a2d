#include "lab/analysis/longer_run.hpp"

#include <algorithm>

#include "lab/scenario/format/workload.hpp"
#include "sim/check/conclusion.hpp"
#include "sim/check/violation_text.hpp"

namespace lockstep::analysis {
namespace {

bool is_inside_at_end(const Acquisition& one) { return one.granted && one.why_ended == BeliefEnd::still_inside; }

/// A fault that recurs has shown its consequences before, but one that occurs once has not.
bool has_met_single_fault(const Acquisition& holder, const Scenario& scenario, const Run& run) {
  for (std::size_t i = 0; i < std::min(scenario.faults.size(), run.fault_begins.size()); ++i)
    if (!scenario.faults[i].rate && !scenario.faults[i].every && run.fault_begins[i] >= holder.started.at &&
        run.fault_begins[i] <= run.trace.end())
      return true;
  return false;
}

/// Indices of acquisitions. Any end interrupts clients that work for ever, so theirs count only if they have
/// expired, have lasted for half the run, or have met a fault, or if no holder has finished yet.
std::vector<std::size_t> interrupted_holders(const Scenario& scenario, const Run& ended) {
  std::vector<std::size_t> holders;
  const std::span<const Acquisition> all = ended.history.acquisitions();
  const TrueTime end = ended.trace.end();
  const bool has_any_finished =
      std::any_of(all.begin(), all.end(), [](const Acquisition& one) { return one.granted && !is_inside_at_end(one); });
  for (std::size_t i = 0; i < all.size(); ++i)
    if (is_inside_at_end(all[i]) &&
        (!has_any_finished || all[i].valid_to < end || all[i].granted.at.ns() < end.ns() / 2 ||
         has_met_single_fault(all[i], scenario, ended) || !has_endless_work(scenario)))
      holders.push_back(i);
  return holders;
}

bool is_about_safety(Check check) {
  return is_about_data(check) || check == Check::mutual_exclusion || check == Check::lease_overlap ||
         check == Check::ran_twice;
}

/// The numbers of the checks that the run violates up to that fact.
CheckSet violated_by(const Run& one, std::size_t last_fact) {
  CheckSet hits;
  for (const Violation& violation : one.violations)
    if (violation.fact <= last_fact && is_about_safety(violation.check))
      hits.set(static_cast<std::size_t>(violation.check));
  return hits;
}

}  // namespace

LongerRun run_until_holders_finish(const Scenario& scenario, const Run& ended) {
  if (!ended.trace.is_whole()) return {};
  const std::vector<std::size_t> holders = interrupted_holders(scenario, ended);
  if (holders.empty() || (harm_of(ended.violations) == Harm::data && has_endless_work(scenario))) return {};
  const CheckSet known = violated_by(ended, SIZE_MAX);
  CheckSet found;

  const UnwordedViolations unworded;
  Scenario longer = scenario;
  const Duration length = ended.trace.end() - TrueTime();
  const std::uint64_t events_max = 4 * ended.counters.events + 2000;
  bool is_unfinished = true;
  for (const int times : {2, 8, 64}) try {
      if (length > Duration::max() / 256) break;
      longer.duration = length * times;
      const Run again = run(longer, {.seed = ended.seed, .defers_digest = true});
      std::size_t last_fact = has_endless_work(scenario) ? 0 : SIZE_MAX;
      bool is_inside = is_unfinished = false;
      for (const std::size_t holder : holders) {
        if (holder >= again.history.acquisitions().size()) continue;
        const Acquisition& one = again.history.acquisitions()[holder];
        last_fact = std::max(last_fact, one.belief_ended.fact);
        is_inside |= is_inside_at_end(one);
        is_unfinished |= is_inside_at_end(one) && one.valid_to < again.trace.end();
      }
      found = violated_by(again, last_fact) & ~known;
      if (!is_inside || again.counters.events > events_max) break;
    } catch (const TooMuchWork&) {
      break;
    }
  return {found, longer.duration, is_unfinished};
}

}  // namespace lockstep::analysis
