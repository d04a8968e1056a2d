// What a file expects of a sweep, each expectation judged for each variant that it is about.
#pragma once

#include "lab/sweep/engine/figures.hpp"

namespace lockstep::experiment {

using Judged = JudgedExpectation;

/// Those of the file's own run, its "never" in the sweep's runs, the experiment's, and the claim of --decide.
std::vector<Judged> judge(const SweepReport& report);

/// By some run at some point.
CheckSet violated_in(const SweepReport& report);

analysis::TestVerdict test_verdict(const SweepReport& report);

/// An "expect" that the runs of a variant meet: never a chosen check where it held, sometimes one that was violated,
/// and a probability where it was violated clearly less often than with another variant.
Json observed_expectations(const SweepReport& report, const std::string& variant);

/// "Expectations: 1 failed, 3 held."; empty if there is none.
std::string summary_of(const std::vector<Judged>& judged);

}  // namespace lockstep::experiment
