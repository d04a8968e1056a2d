// Finds faults that suffice for a violation, by repeating its run with fewer and fewer of them.
#pragma once

#include "lab/analysis/cause/cause_index.hpp"
#include "lab/scenario/run.hpp"

namespace lockstep::exports {

struct SufficientFaults {
  FaultTest test = FaultTest::minimal;
  std::vector<FaultOccurrence> faults{};  ///< in order of time
  std::vector<FaultOccurrence> all{};     ///< those of the original run
  std::optional<Run> run{};               ///< with only `faults`; nothing if none was removed
  Violation violation{};                  ///< in that run
};

bool is_clock_fault(FaultKind kind);

/// Whether this evidence of `cause_of` is about that occurrence.
bool refers_to(const CauseIndex& index, const Evidence& evidence, const FaultOccurrence& fault, FaultKind kind);

/// `traced` is the violation's `cause_of`. Its faults are removed last, so of two that each suffice, its own remains.
/// All repetitions together execute about `events_max` events at most.
SufficientFaults sufficient_faults(const Scenario& scenario, const Run& run, const CauseIndex& index,
                                   const Violation& violation, const Cause& traced, std::uint64_t events_max);

}  // namespace lockstep::exports
