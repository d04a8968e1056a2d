#include "sim/confirm/confirmation.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "sim/check/words.hpp"
#include "sim/confirm/error.hpp"
#include "sim/confirm/program_events.hpp"
#include "sim/report/real/parting.hpp"

namespace lockstep::confirm {
namespace {

/// After a longer one the run was not the scenario's: the machine added a pause of its own.
constexpr Duration gap_max = 200ms;

bool serves_same_clients(const Run& simulated, const Run& real) {
  const std::vector<ProcessId> expected = order_of_grants(simulated.trace), found = order_of_grants(real.trace);
  return std::all_of(expected.begin(), expected.end(),
                     [&found](ProcessId client) { return std::count(found.begin(), found.end(), client) > 0; });
}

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

std::size_t Confirmation::agreeing() const {
  return count_runs(runs, [](const JudgedRun& run) { return run.agrees; });
}

std::size_t Confirmation::runs_violating(Check check) const {
  return count_runs(runs, [check](const JudgedRun& run) { return run.violated[static_cast<std::size_t>(check)]; });
}

const JudgedRun& Confirmation::typical() const {
  const auto rank = [this](const JudgedRun& run) {
    return std::tuple(run.not_counted.empty(), run.agrees != (result == Result::differs),
                      (run.violated & ~predicted).any());
  };
  return *std::max_element(runs.begin(), runs.end(),
                           [&rank](const JudgedRun& a, const JudgedRun& b) { return rank(a) < rank(b); });
}

JudgedRun judge(const Plan& plan, RealRun enacted) {
  JudgedRun judged{std::move(enacted), {}, "", ""};
  const Run& run = judged.real.run;
  const CheckSet predicted = violated_checks(plan.simulated) & ~judged.real.unobserved;
  judged.violated = violated_checks(run);
  judged.agrees = judged.violated == predicted && (predicted.any() || serves_same_clients(plan.simulated, run));
  judged.difference = real::first_difference(plan.simulated.trace, run.trace);
  if (judged.difference.empty() && !judged.agrees)
    judged.difference = real::first_difference(plan.simulated.trace, run.trace, 1s);
  if (judged.real.longest_gap > gap_max)
    judged.not_counted = fmt::format("Lockstep itself did not run for {}; is the machine overloaded?",
                                     words_of(judged.real.longest_gap));
  else if (predicted.any() ||
           judged.violated.none())  // a violation counts against a safe simulation wherever the fault came
    judged.not_counted = missed_point(plan.scenario, plan.points, plan.simulated, run);
  if (judged.not_counted.empty() && !judged.agrees && (judged.violated & ~predicted).none() &&
      judged.real.slowest_restart > gap_max)
    judged.not_counted =
        fmt::format("a server was down for {} longer than the scenario says", words_of(judged.real.slowest_restart));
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
  return agreeing == counted ? Result::agreed : Result::differs;
}

Confirmation confirm(const Plan& plan, std::size_t runs, const Surroundings& surroundings,
                     const std::function<void(std::size_t)>& begin) {
  const TemporaryFolder folder;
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
