#include "lab/search/explore/margins.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "algorithms/user/user_locks.hpp"
#include "lab/search/explore/bound_search.hpp"
#include "lab/search/explore/drift_bound.hpp"
#include "lab/search/explore/judging.hpp"
#include "lab/search/explore/retiming.hpp"
#include "sim/check/conclusion.hpp"
#include "sim/check/words.hpp"

namespace lockstep::explore {
namespace {

using tightening::Unknown;

/// Enough for a lock that tolerates a ratio of two between its clocks.
constexpr Amount crude_drift = 400'000;

/// One of the user's bounds.
struct Asked {
  Margin margin;
  Unknown unknown;
  Amount crude = 0;  ///< at which failures are easy to find
  Amount edge = 0;   ///< beyond it the lock works differently, so failures may lie just below; 0: there is none
};

std::vector<Asked> asked_bounds(const Scenario& base, const Options& options) {
  std::vector<Asked> all;
  for (const MenuItem& item : options.menu) {
    const std::string name(item.name);
    if (is_drift_bound(item))
      all.push_back({{name, Quantity::drift, item.bound}, {Unknown::Kind::drift, Quantity::drift}, crude_drift});
    if (!item.kind || item.magnitude != Magnitude::length || item.bound == unbounded || options.max_faults == 0)
      continue;
    const auto is_length_of = [kind = *item.kind](const FaultSpec& fault) { return fault.kind == kind; };
    all.push_back({{name, Quantity::duration, item.bound / 1000},
                   {.kind = Unknown::Kind::fault_length, .safest = 1, .is_length_of = is_length_of},
                   base.duration / 2us});
  }
  if (const std::optional<TimeRange>& delays = options.timing.delays)
    all.push_back({{"delays", Quantity::duration, delays->max / 1us},
                   {.kind = Unknown::Kind::delay, .safest = delays->min / 1us},
                   std::min<Duration>(base.algorithm.ttl, base.duration / 4) / 2us,
                   std::min(base.algorithm.ttl, base.algorithm.node_timeout) / 2us * 199 / 200});  // no timeout yet
  return all;
}

BoundProblem problem_of(const Asked& asked, const Scenario& base, const Run& plain, const Options& options) {
  BoundProblem problem{.question = {.unknown = asked.unknown, .kept_faults = fault_names_of(base)},
                       .timing = options.timing,
                       .max_faults = options.max_faults,
                       .runs_max = search_runs_for(base, plain),
                       .jobs = options.jobs};
  tightening::BoundQuestion& question = problem.question;
  if (asked.unknown.is_length_of)
    question.unknown.is_length_of = [is_of_kind = asked.unknown.is_length_of,
                                     kept = question.kept_faults](const FaultSpec& fault) {
      return is_of_kind(fault) && !kept.contains(fault.name);
    };
  question.longest = [&options](const FaultSpec& fault) {
    const auto item = std::ranges::find(options.menu, fault.kind, &MenuItem::kind);
    const bool is_bounded =
        item != options.menu.end() && item->magnitude == Magnitude::length && item->bound != unbounded;
    return Duration(is_bounded ? item->bound : 0);
  };
  Retiming(base, plain, options.timing, options.menu).give_ranges(question);
  for (const std::size_t i : check_numbers())
    problem.checks[i] = !is_liveness(static_cast<Check>(i)) && (options.checks.none() || options.checks[i]);
  if (const MenuItem* drift = drift_bound_in(options.menu)) {
    question.drift = drift->bound;
    question.drifting = drifting_clocks(*drift, base, plain.trace);
  }
  problem.plans_at = [&asked, &base, &options, question](Amount value) {
    Menu menu = options.menu;
    std::erase_if(menu, is_drift_bound);
    for (MenuItem& item : menu)
      if (item.name == asked.margin.subject) item.bound = value * 1000;
    if (question.drifting.empty()) return std::vector<SearchPlan>{{base, menu}};
    std::vector<SearchPlan> plans;
    for (const tightening::Clocks& clocks : tightening::slow_holders(base, question.drifting))
      tightening::set_drift(plans.emplace_back(base, menu).scenario, question.kept_faults, clocks,
                            asked.unknown.kind == Unknown::Kind::drift ? value : question.drift);
    return plans;
  };
  return problem;
}

Margin margin_of(const Asked& asked, BoundSearch search, bool has_pairs) {
  Margin margin = asked.margin;
  // A larger value need not fail more: with long delays, a lock is not granted at all.
  Amount value = std::max({4 * margin.bound, asked.crude / 256, Amount{1}});
  while (margin.searched_to < std::max(asked.crude, margin.bound) && !search.has_reached(margin.bound)) {
    margin.searched_to = std::max(search.best() ? asked.crude : std::min(value, asked.crude), margin.bound);
    search.tighten(search.failures_at(margin.searched_to));
    value *= 4;
  }
  if (asked.edge > margin.bound && asked.edge < margin.searched_to && !search.has_reached(asked.edge))
    search.tighten(search.failures_at(asked.edge));
  search.descend(margin.bound);
  margin.nearest = search.best();
  margin.lacks_pairs = has_pairs && !search.is_complete();
  return margin;
}

}  // namespace

bool has_bounds(const Scenario& scenario, const Options& options) {
  // A real library is too slow for so many runs, and the solver would replace the scenario's own choices.
  return !options.only_expectations && scenario.algorithm.name != command_algorithm && scenario.choices.empty() &&
         !asked_bounds(scenario, options).empty();
}

void look_beyond_bounds(Result& result, const Scenario& scenario, const Options& options,
                        const std::function<bool()>& should_stop) {
  if (result.violations() > 0 || !result.incidents.empty() || !result.no_progress.empty() ||
      !has_bounds(scenario, options))
    return;
  Options as_run = options;
  as_run.horizon = result.horizon;
  if (result.programs.empty()) result.programs = programs_of(scenario, as_run);
  const analysis::Program& program = result.programs.front();
  const Run plain = run(program.scenario);
  if (!obstacle_in(program.scenario, plain, options.timing).empty()) return;

  const Judging judging{options, result.is_judged ? &program.contract : nullptr, result.waived};
  const bool has_pairs = options.max_faults > 1 && !std::ranges::all_of(options.menu, is_drift_bound);
  for (const Asked& asked : asked_bounds(program.scenario, options)) {
    BoundProblem problem = problem_of(asked, program.scenario, plain, options);
    problem.should_stop = should_stop;
    if (problem.checks.none() || (asked.unknown.kind == Unknown::Kind::drift && problem.question.drifting.empty()))
      continue;
    Margin margin = margin_of(asked, BoundSearch(std::move(problem)), has_pairs);
    if (!margin.nearest || margin.nearest->run.value > margin.bound) {
      if (should_stop && should_stop()) {
        result.lacks_margins = result.is_cut_short = true;
        return;
      }
      if (margin.nearest) margin.faults = added_faults(margin.nearest->run.scenario, scenario);
      result.margins.push_back(std::move(margin));
      continue;
    }
    const Scenario& found = margin.nearest->run.scenario;
    for (Finding& finding : judging.findings_in(found, run(found))) {
      finding.size = {added_faults(found, scenario), 0, 0};
      result.add(std::move(finding));
    }
    result.margins.clear();
    return result.sort();
  }
}

std::string text_of(const Margin& margin) {
  const auto amount = [&margin](Amount value) { return amount_text(margin.quantity, value); };
  const bool is_fault = margin.quantity == Quantity::duration && margin.subject != "delays";
  const std::string opening = fmt::format("Nothing found with {}{}{} up to {}", is_fault ? "a " : "", margin.subject,
                                          is_fault ? " of" : "", amount(margin.bound));
  if (!margin.nearest)
    return opening + (margin.searched_to > margin.bound
                          ? fmt::format(", nor in shorter searches up to {}.", amount(margin.searched_to))
                          : ".");
  const tightening::FailingRun& run = margin.nearest->run;
  return fmt::format("{}. The nearest failure found is at {}{}: {}. {}{}", opening,
                     amount(rounded(margin.quantity, run.value, INT64_MAX)),
                     margin.faults > 1 ? fmt::format(", with {} faults", margin.faults) : "", title_of(run.check),
                     tightening::reason_sentence(*margin.nearest),
                     margin.lacks_pairs
                         ? " Beyond your bound, not all combinations of faults were tried, so one may fail sooner."
                         : "");
}

}  // namespace lockstep::explore
