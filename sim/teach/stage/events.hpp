// The steps that tell what befalls a run: faults, expiries, elections and violations.
#pragma once

#include <set>
#include <vector>

#include "sim/teach/stage/steps.hpp"

namespace lockstep::stage {

/// The part of a run that has steps.
struct Scope {
  const Cast& cast;
  Telling telling;
  TimeSpan gap{};  ///< between its start and its failure
  TrueTime end = TrueTime::max();

  bool has(TrueTime at) const { return at <= end && (at < gap.begin || at >= gap.end); }
  bool has(ProcessId process) const { return telling == Telling::scripted || !process || cast.has_own_box(process); }
};

/// `told_facts`: those that other steps mention.
std::vector<Step> event_steps(const picture::Recording& recording, const Scope& scope,
                              const std::set<std::size_t>& told_facts);

}  // namespace lockstep::stage
