// The violations of a real run, and when it has gone on for long enough to have them.
#pragma once

#include "lab/analysis/contract/judge.hpp"
#include "lab/analysis/failure.hpp"

namespace lockstep::confirm {

/// A run ends when nothing has happened for so long.
inline constexpr Duration quiet_time = std::chrono::milliseconds(500);

/// When the last thing happens in a run. A real run takes at least as long as its simulation.
Duration length_of(const Run& run);

/// Fills in its history and its violations, without those of the `unobserved` checks.
void check_real_run(Run& real, const Scenario& scenario, const Run& simulated, const CheckSet& unobserved);

/// The counterexample has happened, or the programs have done all that they do in the simulation.
bool is_over(const Run& real, const Run& simulated, const CheckSet& unobserved);

/// The obligations that a real run can show to be broken, which are those about the order of a key's events.
bool is_observable(analysis::Obligation obligation);
/// The first of them that a run has broken, be it real or simulated.
std::optional<analysis::Breach> observable_breach(analysis::Contract contract, const Scenario& scenario,
                                                  const Run& run);

}  // namespace lockstep::confirm
