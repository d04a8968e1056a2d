// An experiment's expectations, each judged for each variant that it is about.
#pragma once

#include "sim/sweep/engine/figures.hpp"

namespace lockstep::experiment {

struct Judged {
  /// From the best to the worst.
  enum class Outcome : std::uint8_t {
    held,
    left_out,       ///< the command line selected none of its points
    not_exercised,  ///< it held, but no run could have broken it
    undecided,      ///< there are too few runs, so far or in all
    failed
  };

  std::string text;  ///< "Fenced: never stale write"
  Outcome outcome = Outcome::held;
  std::string found{};                ///< "3 of 200 runs with TTL 5s"; empty if it held
  std::string command{};              ///< replays a run that breaks it; may be empty
  std::vector<std::size_t> points{};  ///< those that it is about
  IntendedCaveat caveat{};            ///< declares that it is not exercised
  bool is_intended = false;           ///< the scenario has that declaration

  bool fails(bool is_strict) const {
    return outcome >= (is_strict && !is_intended ? Outcome::left_out : Outcome::undecided);
  }
};

/// "held", "not exercised".
std::string_view name_of(Judged::Outcome outcome);

std::vector<Judged> judge(const SweepReport& report);

/// An "expect" that the runs of a variant meet: never a chosen check where it held, sometimes one that was violated,
/// and a probability where it was violated clearly less often than with another variant.
Json observed_expectations(const SweepReport& report, const std::string& variant);

/// "Expectations: 1 failed, 3 held."; empty if there is none.
std::string summary_of(const std::vector<Judged>& judged);

}  // namespace lockstep::experiment
