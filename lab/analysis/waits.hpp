// Which violations of liveness are the lock's doing, and which only last as long as a fault or a planned critical
// section.
#pragma once

#include "lab/scenario/run.hpp"

namespace lockstep::analysis {

/// A check that fails while the servers are down, however good the lock is.
bool is_wait(Check check);

/// The usual delay of the slowest link that the fault may concern, of which a slow link's is a multiple. At least 1 us.
Duration delay_of_links(const FaultSpec& fault, const NetworkSpec& network);

struct WaitVerdict {
  enum class Kind : std::uint8_t {
    failure,
    undecided,        ///< the run ends too soon after the fault to tell
    ends_with_fault,  ///< or the fault never ends
    only_victims,     ///< the same, and nobody waits but the clients that the fault has paused or cut off
    standby           ///< behind a holder whose program is meant to keep the lock
  };
  Kind kind = Kind::failure;
  Duration length_needed{0};  ///< of a run that decides it
};

/// Only faults for which `may_excuse` holds can excuse a wait. Any other violation is a failure.
WaitVerdict judge_wait(const Violation& violation, const Scenario& scenario, const Run& run,
                       bool (*may_excuse)(const FaultSpec&));

}  // namespace lockstep::analysis
