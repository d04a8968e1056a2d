// From a finding to a counterexample that people read.
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "algorithms/command/child/lock_command.hpp"
#include "algorithms/user/user_locks.hpp"
#include "lab/analysis/cause/tested_cause.hpp"
#include "lab/scenario/format/user_lock.hpp"
#include "lab/scenario/run_stop.hpp"
#include "lab/search/explore/judging.hpp"
#include "lab/search/explore/retiming.hpp"
#include "lab/search/shrink/edits.hpp"
#include "lab/search/shrink/shrink.hpp"
#include "sim/check/words.hpp"
#include "sim/kernel/defect.hpp"

namespace lockstep::explore {
namespace {

/// Makes a finding as plain as it can be while it stays the same, within what the search was allowed.
class Simplifier {
 public:
  Simplifier(const Scenario& scenario, const Scenario& base, const Run& base_run, const Judging& judging)
      : scenario_(scenario),
        options_(judging.options),
        retiming_(base, base_run, options_.timing, options_.menu),
        judging_(judging),
        is_long_(is_long(base_run)) {}

  /// False: the time ran out, so it may have more than it needs.
  bool simplify(Finding& finding) const {
    shorten(finding);
    reduce(finding);
    const bool is_reduced = !options_.is_overdue();
    describe(finding);
    return is_reduced;
  }

 private:
  /// Every further step repeats the run, so this comes first.
  void shorten(Finding& finding) const {
    if (!is_long_ || !finding.is_violation) return;
    Scenario shorter = finding.scenario;
    Duration least = 1s;  // by which every client has started, and every fault begun
    for (const ClientSpec& client : shorter.clients) least = std::max(least, client.starts.base());
    const std::vector<TrueTime> begins = run(shorter).fault_begins;
    for (const TrueTime begin : begins)
      if (begin != TrueTime::max()) least = std::max(least, begin.since_zero());
    for (shorter.duration = 1s; 2 * shorter.duration <= finding.scenario.duration; shorter.duration *= 2)
      if (shorter.duration > least && keeps(finding, shorter)) {
        finding.scenario = std::move(shorter);
        return;
      }
  }

  void reduce(Finding& finding) const {
    attempt(finding, [this](Scenario& small) { small.duration = std::min(small.duration, scenario_.duration); });
    for (std::size_t i = finding.scenario.faults.size(); i-- > scenario_.faults.size();)
      attempt(finding, [i](Scenario& small) { shrinking::remove_faults(small, i, 1); });
    simplify_timing(finding);
    if (added_faults(finding.scenario, scenario_) > 0 && finding.is_violation) {
      const auto allows = [&](const Scenario& candidate) { return keeps(finding, candidate); };
      const ShrinkOptions faults{
          .faults_only = true, .allows = allows, .should_stop = options_.is_overdue, .moves_starts = true};
      if (!options_.is_overdue()) finding.scenario = shrink(finding.scenario, finding.failure, faults).scenario;
    }
    finding.size.front() = added_faults(finding.scenario, scenario_);
  }

  void describe(Finding& finding) const {
    const CallStacksWanted stacks;
    const std::optional<Finding> again = judging_.reproduce(finding, finding.scenario);
    if (!again) return;
    finding.failure = again->failure;
    finding.breach = again->breach;
    const Run done = run(finding.scenario);
    if (finding.only_blocks) finding.failure = with_cause(done, finding.failure);
    judging_.word_breach(finding, done);
    if (judging_.contract != nullptr) finding.blame = again->blame;
    if (!finding.is_violation || finding.only_blocks) return;
    const std::vector<Failure> failures = failures_in(done);
    // A script's saved counterexample is named after the failure with which `run` begins.
    if (finding.is_shared() && scenario_.faults.empty() && lua_source_of(scenario_.algorithm) != nullptr)
      for (const Failure& first : failures)
        if (first.violation == headline_violation(done.violations) &&
            corrupts_data(first.checks) >= corrupts_data(finding.failure.checks) &&
            first.check == finding.failure.check)
          finding.failure = first;
    const Mechanism traced = finding.failure.mechanism;
    finding.is_worst = failures.front().mechanism == traced;
    finding.failure = with_tested_cause(finding.scenario, done, finding.failure);
    if (!finding.breach && drop_misleading_fault(finding)) {
      reduce(finding);
      return describe(finding);
    }
    finding.tested_mechanism = finding.failure.mechanism;
    finding.is_named_after_breach =
        finding.breach && finding.mechanism() == Mechanism::unknown && traced != Mechanism::unknown;
    finding.failure.mechanism = traced;  // by which it is reproduced
  }

  /// A fault that the failure does not need stays if it gave the finding its name, or hid a broken obligation.
  /// Needs: the finding has its tested mechanism.
  bool drop_misleading_fault(Finding& finding) const {
    const DefectsThrow defects_throw;
    const std::size_t own = scenario_.faults.size(), all = finding.scenario.faults.size();
    for (std::size_t i = own; i < all + (own > 0 ? 1 : 0); ++i) try {
        Scenario fewer = finding.scenario;
        const bool drops_all = i == all;  // the scenario's own may excuse a bug that needs none
        shrinking::remove_faults(fewer, drops_all ? 0 : i, drops_all ? all : 1);
        for (Finding& other : judging_.findings_in(fewer, run(fewer))) {
          if (!other.is_violation || other.only_blocks ||
              (!other.breach && (drops_all || other.failure.mechanism != finding.failure.mechanism)) ||
              (finding.failure.checks & ~other.failure.checks).any())
            continue;
          other.size = finding.size;
          other.runs = finding.runs;
          finding = std::move(other);
          return true;
        }
      } catch (const std::exception&) {
        continue;  // a variant without a verdict replaces nothing
      }
    return false;
  }

  bool keeps(const Finding& finding, const Scenario& candidate) const {
    const auto is_allowed = [&](const FaultSpec& fault) { return is_on_menu(fault, options_.menu, candidate); };
    const auto [own, injected] = std::mismatch(scenario_.faults.begin(), scenario_.faults.end(),
                                               candidate.faults.begin(), candidate.faults.end());
    if (own != scenario_.faults.end() || !std::all_of(injected, candidate.faults.end(), is_allowed) ||
        std::mismatch(scenario_.choices.begin(), scenario_.choices.end(), candidate.choices.begin(),
                      candidate.choices.end())
                .first != scenario_.choices.end() ||
        !retiming_.admits(candidate))
      return false;
    return judging_.reproduce(finding, candidate).has_value();
  }

  bool attempt(Finding& finding, const std::function<void(Scenario&)>& change) const {
    if (options_.is_overdue()) return false;
    Scenario candidate = finding.scenario;
    change(candidate);
    if (candidate == finding.scenario || !keeps(finding, candidate)) return false;
    finding.scenario = std::move(candidate);
    return true;
  }

  /// Back to the scenario's own where that does, and else to round numbers.
  void simplify_timing(Finding& finding) const {
    for (std::size_t i = finding.scenario.choices.size(); i-- > scenario_.choices.size();)
      if (!is_order(finding.scenario.choices[i]))
        attempt(finding,
                [i](Scenario& small) { small.choices.erase(small.choices.begin() + static_cast<std::ptrdiff_t>(i)); });
    attempt(finding, [this](Scenario& small) {
      small.network = scenario_.network;
      small.seed = scenario_.seed;
    });
    attempt(finding, [this](Scenario& small) { small.network = scenario_.network; });
    attempt(finding, [this](Scenario& small) { small.seed = scenario_.seed; });
    for (std::size_t i = finding.scenario.network.links.size() - scenario_.network.links.size(); i-- > 0;)
      attempt(finding, [i](Scenario& small) {
        small.network.links.erase(small.network.links.begin() + static_cast<std::ptrdiff_t>(i));
      });
    for (std::size_t i = 0; i < scenario_.clients.size(); ++i) {
      attempt(finding, [&](Scenario& small) { small.clients[i].does = scenario_.clients[i].does; });
      const Distribution found = finding.scenario.clients[i].starts;
      const auto start_at = [&](const Distribution& start) {
        return attempt(finding, [&](Scenario& small) { small.clients[i].starts = start; });
      };
      if (!scenario_.arrivals.empty() || found == scenario_.clients[i].starts || start_at(scenario_.clients[i].starts))
        continue;
      for (const std::int64_t ns : shrinking::rounder_values(found.base().count(), 1'000'000, false))
        if (start_at(Distribution::constant(Duration(ns)))) break;
    }
  }

  const Scenario& scenario_;
  const Options& options_;
  const Retiming retiming_;
  const Judging& judging_;
  bool is_long_;  // the run of the scenario as it is
};

/// Ends the runs of an overdue search, if the finding can be reported without them.
RunStop stop_for(const Finding& finding, const Options& options) {
  return RunStop(
      [&options, is_worded = finding.expectations_as_found.has_value()] { return is_worded && options.is_overdue(); });
}

/// Simplifies the finding, and has its scenario expect it. False: the time ran out, so it may have more than it needs.
bool make_counterexample(Finding& finding, const Scenario& scenario, const Scenario& base, const Judging& judging) {
  bool is_reduced = true;
  Expectations expect;
  try {
    const RunStop long_runs = stop_for(finding, judging.options);
    Finding plain = finding;
    if (plain.is_violation || plain.expectation || plain.breach)
      is_reduced = Simplifier(scenario, base, run(base), judging).simplify(plain);
    expect = expectations_of(plain, run(plain.scenario));
    finding = std::move(plain);
  } catch (const RunStopped&) {
    if (!finding.expectations_as_found) throw;
    is_reduced = finding.is_worst = false;
    expect = *finding.expectations_as_found;
  }
  finding.scenario = with_expectations(std::move(finding.scenario), {});
  finding.scenario.expect = std::move(expect);
  return is_reduced;
}

/// If a lock breaks an obligation that is judged late, another failure may be that breach in a run that ends sooner.
void drop_unfinished_breaches(Result& result, const Options& options) {
  const auto is_known = [found = result.findings](const std::optional<analysis::Breach>& breach) {
    return breach && is_judged_late(*breach) && std::any_of(found.begin(), found.end(), [&](const Finding& one) {
             return one.breach && one.breach->obligation == breach->obligation;
           });
  };
  if (std::none_of(result.findings.begin(), result.findings.end(), [&](auto& one) { return is_known(one.breach); }))
    return;
  const DefectsThrow defects_throw;
  std::erase_if(result.findings, [&](const Finding& one) {
    if (!one.is_shared() || !one.is_violation) return false;
    const analysis::Program* program = result.program_of(one);
    const analysis::Contract& contract = (program != nullptr ? *program : result.programs.front()).contract;
    Scenario longer = one.scenario;
    longer.duration += 2 * contract.patience;
    try {
      const RunStop long_runs = stop_for(one, options);
      const std::optional<analysis::Breach> breach =
          analysis::first_breach(contract, longer, run(longer), result.waived);
      return breach && is_known(breach) &&
             is_liveness(one.failure.check) == (breach->obligation == analysis::Obligation::availability);
    } catch (const RunStopped&) {
      if (!one.expectations_as_found) throw;
      return false;
    } catch (const std::exception&) {
      return false;  // a variant without a verdict replaces nothing
    }
  });
}

}  // namespace

void finish(Result& result, const Scenario& scenario, const Options& options) {
  if (scenario.lock_command.has_diverged())
    return result.reduce();  // no run can be repeated, so they stay as they were found
  if (result.programs.empty()) {
    Options as_run = options;
    as_run.horizon = result.horizon;
    result.programs = programs_of(scenario, as_run);
  }
  result.reduce();
  bool are_reduced = true;
  for (Finding& finding : result.findings) {
    const analysis::Program* of_suite = result.program_of(finding);
    const analysis::Program& program = of_suite != nullptr ? *of_suite : result.programs.front();
    const Judging judging{options, result.is_judged ? &program.contract : nullptr, result.waived};
    are_reduced &=
        make_counterexample(finding, of_suite != nullptr ? program.scenario : scenario, program.scenario, judging);
    finding.scenario.title =
        fmt::format("{}{}: {}", analysis::counterexample_title, title_of_lock(scenario.algorithm),
                    finding.expectation                       ? finding.expectation->text
                    : finding.breach && !finding.is_violation ? name_of(finding.breach->obligation)
                                                              : title_of(finding.failure.check, finding.mechanism()));
    finding.scenario.is_counterexample = true;
    finding.scenario.question.clear();
    if (of_suite == nullptr) finding.scenario.source.clear();
  }
  if (!are_reduced)
    result.warnings.emplace_back("the time ran out, so a counterexample may have faults that it does not need.");
  drop_unfinished_breaches(result, options);
  result.reduce();  // one that has lost its faults may now repeat another
  // Two findings of one cause differ in a check, after which the later one is named.
  for (auto later = result.findings.begin(); later != result.findings.end(); ++later)
    for (auto earlier = result.findings.begin(); earlier != later; ++earlier)
      if (!later->only_blocks && earlier->name() == later->name() && later->is_shared() &&
          earlier->blame != later->blame)
        later->has_own_namesake = true;
      else if (!later->only_blocks && earlier->name() == later->name() && later->breach)
        later->is_named_after_breach = true;
      else if (!later->only_blocks && earlier->name() == later->name())
        for (const std::size_t i : check_numbers())
          if (later->failure.checks[i] && !earlier->failure.checks[i]) later->named_after = static_cast<Check>(i);
}

}  // namespace lockstep::explore
