// One occurrence of a fault as evidence. The trace alone cannot tell overlapping faults apart.
#pragma once

#include "lab/analysis/cause/cause_index.hpp"
#include "lab/scenario/format/scenario.hpp"

namespace lockstep::exports {

Evidence fault_evidence(const CauseIndex& run, const FaultSpec& spec, const FaultOccurrence& fault);

/// Whether the server was back by `at` without some of its data. Its keys do not show all of that, such as a counter.
bool has_lost_data(const CauseIndex& run, const Condition& crash, TrueTime at);

}  // namespace lockstep::exports
