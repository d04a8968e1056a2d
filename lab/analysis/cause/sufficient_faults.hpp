// Finds faults that suffice for a violation, by repeating its run with fewer and fewer of them.
#pragma once

#include "lab/analysis/cause/history.hpp"
#include "lab/scenario/run.hpp"

namespace lockstep {

struct SufficientFaults {
  FaultTest test = FaultTest::minimal;
  std::vector<FaultOccurrence> faults{};  ///< in order of time
  std::vector<FaultOccurrence> all{};     ///< those of the original run
  std::optional<Violation> violation{};   ///< in the run with only `faults`; nothing if none was removed
};

/// Those that begin with this occurrence. It has none if the trace does not record it, or if it only prolongs another.
account::Selection entries_of(const account::Account& run, const Scenario& scenario, const FaultOccurrence& fault);

/// The faults of `history` are removed last, so of two that each suffice, one of those remains.
/// All repetitions together execute about `events_max` events at most.
SufficientFaults sufficient_faults(const Scenario& scenario, const Run& run, const account::Account& account,
                                   const Violation& violation, const ViolationHistory& history,
                                   std::uint64_t events_max);

}  // namespace lockstep
