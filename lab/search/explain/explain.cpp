#include "lab/search/explain/explain.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "lab/analysis/cause/tested_cause.hpp"
#include "lab/analysis/verdict.hpp"
#include "lab/scenario/format/settings.hpp"
#include "lab/scenario/run_stop.hpp"
#include "lab/search/explain/bounds.hpp"
#include "lab/search/explain/declared_options.hpp"
#include "lab/search/explain/remedies.hpp"
#include "lab/search/explain/remedy_search.hpp"
#include "lab/search/explain/variables.hpp"

namespace lockstep {
namespace {

class FailureExplainer {
 public:
  FailureExplainer(const Scenario& scenario, const Failure& failure, const ExplainOptions& options)
      : scenario_(scenario),
        failure_(failure),
        options_(options),
        lab_(scenario, failure, options),
        checks_((failure.checks & options.checks).any() ? failure.checks & options.checks : failure.checks) {}

  Explanation explain() {
    result_.failure = with_tested_cause(scenario_, lab_.baseline(), failure_);
    const analysis::Verdict verdict = analysis::verdict_of(scenario_, lab_.baseline());
    result_.verdict = verdict.conclusion;
    result_.brief_verdict = verdict.brief_conclusion;
    try {
      experiment();
      result_.is_complete = !lab_.is_stopped();
    } catch (const RunStopped&) {
      result_.is_complete = false;
    }
    result_.runs += lab_.runs() + (search_ ? search_->runs() : 0);
    if (search_) result_.search_runs_max = search_->runs_max();
    if (search_ && result_.timing.empty()) result_.timing = search_->timing();
    return std::move(result_);
  }

 private:
  void experiment() {
    needed_ = needed_faults();
    search_.emplace(scenario_, failure_, options_, lab_, needed_);
    for (const Variable& variable : variables_of(scenario_, lab_.source(), lab_.baseline(), failure_, needed_))
      find_threshold(variable);
    for (const std::vector<Experiment>& variants : candidate_remedies(scenario_, lab_.source(), failure_))
      try_remedy(variants);
    if (failure_.mechanism != Mechanism::uncaught_exception) try_declared_options();
    result_.worse = search_->worse_failure();
  }

  std::vector<std::size_t> needed_faults() {
    std::vector<std::size_t> needed;
    const std::vector<std::string> lines = fault_texts(scenario_);
    for (std::size_t i = 0; i < scenario_.faults.size(); ++i) {
      const std::string pointer = pointer_to("/faults", i);
      // Unlike removing it, this leaves the other faults their names, and so their random draws.
      const std::optional<Experiment> without =
          lab_.observe({fmt::format("without fault {} ({})", i + 1, lines.at(i)), {{pointer + "/probability", 0}}});
      if (!without) continue;
      result_.without_fault.push_back(*without);
      if (without->effect != Effect::still_fails) needed.push_back(i);
    }
    return needed;
  }

  void find_threshold(const Variable& variable) {
    for (const std::int64_t extreme : variable.extremes)
      if (std::optional<Threshold> threshold = threshold_towards(variable, extreme)) {
        if (options_.seeks_bounds && options_.timing.is_free() && is_advice(*threshold))
          threshold->any_timing = worst_case_of(variable, extreme);
        result_.thresholds.push_back(std::move(*threshold));
        return;
      }
  }

  std::optional<WorstCase> worst_case_of(const Variable& variable, Amount safest) {
    BoundRequest request{scenario_, lab_.source(), variable, checks_, needed_, options_.timing};
    request.variable.extremes = {safest};
    request.jobs = options_.jobs;
    request.should_stop = [this] { return lab_.should_stop(); };
    // A TTL that cures a wait must not let a second client in.
    constexpr auto two_holders = static_cast<std::size_t>(Check::mutual_exclusion);
    const bool is_setting = fault_at(variable.pointer) == SIZE_MAX;
    if (is_setting && is_liveness(failure_.check) && !violated_checks(lab_.baseline())[two_holders])
      request.checks.set(two_holders);
    const Bound bound = bound_of(request);
    result_.runs += bound.runs;
    if (bound.result == Bound::Result::impossible) result_.obstacle = bound.obstacle;
    if (bound.result >= Bound::Result::no_failure || lab_.is_stopped()) return std::nullopt;
    result_.timing = bound.timing;
    const tightening::FailingRun& run = bound.nearest.run;
    const std::vector<tightening::Term>& longer = bound.nearest.reason.longer;
    const bool is_in_file = is_setting && variable.pointer != all_clocks_pointer;
    return WorstCase{.safe = bound.result == Bound::Result::found ? std::optional(bound.safe) : std::nullopt,
                     .fails = run.value,
                     .check = run.check,
                     .failing = {.what = amount_text(variable.quantity, run.value),
                                 .changes = lab_.changes_for(
                                     is_in_file ? variable.change_to(run.value) : std::vector<Change>(), run.scenario),
                                 .violated = violated_checks(lockstep::run(run.scenario)),
                                 .has_other_timing = true},
                     .scope = {bound.faults, bound.runs, bound.is_complete, bound.keeps_starts},
                     .is_undecided = bound.result == Bound::Result::undecided,
                     .is_solved = bound.nearest.is_solved,
                     .reason = tightening::reason_sentence(bound.nearest),
                     .holder = longer.empty() ? "" : std::ranges::max(longer, {}, &tightening::Term::length).process,
                     .anyway = bound.anyway};
  }

  /// Samples evenly from the extreme to the scenario's value, and bisects at the first sample that fails.
  std::optional<Threshold> threshold_towards(const Variable& variable, std::int64_t from) {
    const auto change = [&](std::int64_t value) { return variable.change_to(value); };
    const auto setting = [&](std::int64_t value) {
      return Experiment{amount_text(variable.quantity, value), change(value)};
    };
    const auto to = static_cast<std::int64_t>(static_cast<double>(from) < variable.value ? std::ceil(variable.value)
                                                                                         : std::floor(variable.value));
    if (lab_.still_fails(change(from), checks_).value_or(true)) return std::nullopt;

    constexpr int samples = 32;
    std::int64_t passes = from;
    std::optional<std::int64_t> fails, exception;
    for (int i = 1; i <= samples && !exception; ++i) {
      const std::int64_t value = from + (to - from) * i / samples;
      const std::optional<bool> failed = lab_.still_fails(change(value), checks_);
      if (!failed) return std::nullopt;
      if (*failed)
        fails = fails.value_or(value);
      else if (fails)
        exception = value;
      else
        passes = value;
    }
    if (!fails) return std::nullopt;
    while (std::abs(*fails - passes) > 1) {
      const std::int64_t middle = passes + (*fails - passes) / 2;
      const std::optional<bool> failed = lab_.still_fails(change(middle), checks_);
      if (!failed) return std::nullopt;
      (*failed ? *fails : passes) = middle;
    }
    std::optional<Experiment> passing = lab_.challenge(setting(passes));
    const std::optional<Experiment> failing = lab_.observe(setting(*fails));
    if (passing && checks_ != failure_.checks &&
        (passing->effect == Effect::still_fails || passing->effect == Effect::data_intact))
      passing->effect = Effect::others_remain;  // the failure's checks that were not asked for
    if (!passing || !failing || passing->effect > Effect::other_failure) return std::nullopt;
    return Threshold{variable.pointer,
                     variable.subject,
                     variable.quantity,
                     passes,
                     *fails,
                     *passing,
                     *failing,
                     from,
                     exception ? lab_.observe(setting(*exception)) : std::nullopt};
  }

  /// Keeps the mildest variant with the best effect, or the strongest that still fails.
  void try_remedy(const std::vector<Experiment>& variants) {
    std::optional<Experiment> best;
    for (const Experiment& variant : variants) {
      if (best && best->effect == Effect::no_violation) break;
      if (std::optional<Scenario> changed = lab_.changed(variant.changes)) tried_.push_back(std::move(*changed));
      std::optional<Experiment> tried = lab_.challenge(variant);
      if (tried && helps(tried->effect)) search_->examine(*tried);
      if (tried && (!best ||
                    (best->effect == Effect::still_fails &&
                     (tried->effect == best->effect || tried->effect == Effect::other_failure)) ||
                    (helps(tried->effect) && tried->effect < best->effect)))
        best = std::move(tried);
    }
    if (best) add_remedy(*best);
  }

  void add_remedy(const Experiment& remedy) {
    const auto is_worse = [&](const Experiment& other) { return other.effect > remedy.effect; };
    result_.remedies.insert(std::find_if(result_.remedies.begin(), result_.remedies.end(), is_worse), remedy);
  }

  void try_declared_options() {
    OptionBudget& budget = result_.options;
    std::size_t searched = 0;
    const std::size_t without_numbers = declared_options(scenario_, lab_.source(), false).size();
    const std::vector<Experiment> options = declared_options(scenario_, lab_.source(), search_->is_possible());
    for (std::size_t i = 0; i < options.size(); ++i) {
      const Experiment& option = options[i];
      const std::optional<Scenario> changed = lab_.changed(option.changes);
      if (!changed || *changed == scenario_ || std::count(tried_.begin(), tried_.end(), *changed) > 0) continue;
      if (budget.tried == OptionBudget::tried_max) {
        ++budget.untried;
        continue;
      }
      std::optional<Experiment> tried = lab_.challenge(option);
      if (tried) ++budget.tried;
      if (!tried || !helps(tried->effect)) continue;
      if (search_->is_possible() && searched++ >= OptionBudget::searched_max) {
        budget.unsearched.push_back(option.what);
        continue;
      }
      search_->examine(*tried);
      if (!helps(tried->effect) && i >= without_numbers) continue;
      if (!helps(tried->effect)) budget.defeated.push_back(option.what);
      add_remedy(*tried);
    }
  }

  const Scenario& scenario_;
  const Failure& failure_;
  const ExplainOptions& options_;
  Experimenter lab_;
  const CheckSet checks_;  // of the thresholds
  std::vector<std::size_t> needed_;
  std::optional<RemedySearch> search_;
  Explanation result_;
  std::vector<Scenario> tried_;  // as remedies
};

}  // namespace

Explanation explain(const Scenario& scenario, const Failure& failure, const ExplainOptions& options) {
  return FailureExplainer(scenario, failure, options).explain();
}

}  // namespace lockstep
