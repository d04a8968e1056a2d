// Real runs of a scenario, and whether they agree with its simulation.
#pragma once

#include "extras/confirm/real_run.hpp"
#include "lab/analysis/contract/obligation.hpp"

namespace lockstep::confirm {

struct JudgedRun {
  RealRun real;
  CheckSet violated;
  std::string not_counted;  ///< why it says nothing about the simulation; empty: it counts
  std::string difference;   ///< the first one; there may be one although the verdicts agree
  std::string shortfall{};  ///< of a run without a violation: see shortfall_of
  bool agrees = false;
  /// It followed the scenario and does not agree, but timing may explain that. It does not count, yet is in every
  /// ratio.
  bool is_excused = false;
  std::optional<analysis::Breach> breach{};  ///< that the simulation has too; any other is its `shortfall`
};

enum class Result : std::uint8_t {
  confirmed,  ///< most runs that count have exactly the simulation's violations or broken obligation, and none has more
  agreed,     ///< neither has a violation, and the real lock serves its clients as the simulated one does
  differs,
  inconclusive  ///< too few runs count
};
std::string_view name_of(Result result);

struct Confirmation {
  Result result = Result::inconclusive;
  std::size_t wanted = 0;  ///< runs that count
  CheckSet predicted;      ///< the simulation's violations that a real run can show
  CheckSet unobserved;
  std::vector<JudgedRun> runs;  ///< those that do not count too

  std::size_t counted() const;
  /// Those that count or are excused: a selection that does not depend on their violations.
  std::size_t followed() const;
  std::size_t agreeing() const;
  /// Of those that followed the scenario.
  std::size_t runs_violating(Check check) const;
  /// The run to show: one that agrees if the result says so, else one that differs if there is any.
  const JudgedRun& typical() const;
};

JudgedRun judge(const Plan& plan, RealRun enacted);
Result result_of(const Confirmation& confirmation);

/// Until so many runs count, or too many have not. `begin` is told of each, with how many count so far.
/// Errors: CannotEnact, Interrupted.
Confirmation confirm(const Plan& plan, std::size_t runs, const TemporaryFolder& folder,
                     const Surroundings& surroundings, const std::function<void(std::size_t)>& begin);

}  // namespace lockstep::confirm
