#include "extras/confirm/confirmation.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "extras/confirm/error.hpp"
#include "extras/confirm/program_events.hpp"
#include "extras/confirm/real_verdict.hpp"
#include "lab/real_run/parting.hpp"
#include "sim/check/words.hpp"

namespace lockstep::confirm {
namespace {

/// After a longer one the run was not the scenario's: the machine added a pause of its own.
constexpr Duration gap_max = 200ms;

std::string why_not_followed(const Plan& plan, const JudgedRun& run, const CheckSet& predicted) {
  if (run.real.longest_gap > gap_max)
    return fmt::format("Lockstep itself did not run for {}; is the machine overloaded?",
                       words_of(run.real.longest_gap));
  if (predicted.none() && run.violated.any()) return "";  // it counts against a safe simulation wherever the fault came
  return missed_point(plan.scenario, plan.points, plan.simulated, run.real.run);
}

std::string excuse_for(const Plan& plan, const JudgedRun& run, const CheckSet& predicted) {
  if (run.agrees || (run.violated & ~predicted).any()) return "";
  if (run.real.slowest_restart > gap_max)
    return fmt::format("a server was down for {} longer than the scenario says", words_of(run.real.slowest_restart));
  if (plan.narrow_room)
    return fmt::format("it may have missed the failure, whose timing leaves only {} for jitter",
                       words_of(*plan.narrow_room));
  return "";
}

bool has_followed(const JudgedRun& run) { return run.not_counted.empty() || run.is_excused; }

template <class Predicate>
std::size_t count_runs(const std::vector<JudgedRun>& runs, Predicate holds) {
  return static_cast<std::size_t>(std::count_if(
      runs.begin(), runs.end(), [&holds](const JudgedRun& run) { return run.not_counted.empty() && holds(run); }));
}

}  // namespace

std::string_view name_of(Result result) {
  constexpr std::array<std::string_view, 4> names = {"confirmed", "agreed", "differs", "inconclusive"};
  return names[static_cast<std::size_t>(result)];
}

std::size_t Confirmation::counted() const {
  return count_runs(runs, [](const JudgedRun&) { return true; });
}

std::size_t Confirmation::followed() const {
  return static_cast<std::size_t>(std::count_if(runs.begin(), runs.end(), has_followed));
}

std::size_t Confirmation::agreeing() const {
  return count_runs(runs, [](const JudgedRun& run) { return run.agrees; });
}

std::size_t Confirmation::runs_violating(Check check) const {
  return static_cast<std::size_t>(std::count_if(runs.begin(), runs.end(), [check](const JudgedRun& run) {
    return has_followed(run) && run.violated[static_cast<std::size_t>(check)];
  }));
}

const JudgedRun& Confirmation::typical() const {
  const auto rank = [this](const JudgedRun& run) {
    return std::tuple(run.not_counted.empty(), run.agrees != (result == Result::differs),
                      (run.violated & ~predicted).any(), run.breach.has_value());
  };
  return *std::max_element(runs.begin(), runs.end(),
                           [&rank](const JudgedRun& a, const JudgedRun& b) { return rank(a) < rank(b); });
}

JudgedRun judge(const Plan& plan, RealRun enacted) {
  JudgedRun judged{std::move(enacted), {}, "", ""};
  const Run& run = judged.real.run;
  const CheckSet predicted = violated_checks(plan.simulated) & ~judged.real.unobserved;
  judged.violated = violated_checks(run);
  if (predicted.none() && judged.violated.none()) judged.shortfall = shortfall_of(plan.simulated.trace, run.trace);
  if (std::optional<analysis::Breach> breach = observable_breach(plan.contract, plan.scenario, run)) {
    const std::optional<analysis::Breach> simulated = observable_breach(plan.contract, plan.scenario, plan.simulated);
    if (simulated && simulated->obligation == breach->obligation)
      judged.breach = std::move(breach);
    else if (predicted.none() && judged.shortfall.empty())
      judged.shortfall =
          fmt::format("the lock broke the obligation {} ({})", name_of(breach->obligation), breach->what);
  }
  judged.agrees = judged.violated == predicted && judged.shortfall.empty();
  judged.difference = real::first_difference(plan.simulated.trace, run.trace);
  if (judged.difference.empty() && !judged.agrees)
    judged.difference = real::first_difference(plan.simulated.trace, run.trace, 1s);
  judged.not_counted = why_not_followed(plan, judged, predicted);
  if (judged.not_counted.empty()) {
    judged.not_counted = excuse_for(plan, judged, predicted);
    judged.is_excused = !judged.not_counted.empty();
  }
  return judged;
}

Result result_of(const Confirmation& confirmation) {
  const std::size_t counted = confirmation.counted(), agreeing = confirmation.agreeing();
  const bool is_worse = count_runs(confirmation.runs, [&](const JudgedRun& run) {
                          return (run.violated & ~confirmation.predicted).any();
                        }) > 0;
  if (is_worse) return Result::differs;
  if (counted < confirmation.wanted) return Result::inconclusive;
  if (confirmation.predicted.any()) return 2 * agreeing > counted ? Result::confirmed : Result::differs;
  if (agreeing < counted) return Result::differs;
  const bool is_broken = count_runs(confirmation.runs, [](const JudgedRun& run) { return run.breach.has_value(); }) > 0;
  return is_broken ? Result::confirmed : Result::agreed;
}

Confirmation confirm(const Plan& plan, std::size_t runs, const TemporaryFolder& folder,
                     const Surroundings& surroundings, const std::function<void(std::size_t)>& begin) {
  Confirmation confirmation{.wanted = runs, .predicted = {}, .unobserved = {}, .runs = {}};
  const CheckSet simulated = violated_checks(plan.simulated);
  while (confirmation.counted() < runs && confirmation.runs.size() - confirmation.counted() < runs + 2) {
    begin(confirmation.counted());
    confirmation.runs.push_back(judge(plan, enact(plan, folder, confirmation.runs.size(), surroundings)));
    confirmation.unobserved |= confirmation.runs.back().real.unobserved;
    confirmation.predicted = simulated & ~confirmation.unobserved;
    if (simulated.any() && confirmation.predicted.none())
      throw CannotEnact(fmt::format("the simulation violates only {}, which these real processes do not show",
                                    check_names(simulated).front()));
    if (confirmation.counted() == 0 && confirmation.runs.size() == 4) break;
  }
  confirmation.result = result_of(confirmation);
  return confirmation;
}

}  // namespace lockstep::confirm
