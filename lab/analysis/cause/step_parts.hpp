// What steps.cpp is made of. Not part of the API; use steps.hpp.
#pragma once

#include <functional>

#include "lab/analysis/cause/cause_index.hpp"
#include "lab/analysis/cause/steps.hpp"

namespace lockstep::exports {

/// One piece of evidence, with those that continue it.
using CauseClause = std::vector<Evidence>;

/// A clause with the event that it tells of.
struct LocatedClause {
  CauseClause clause;
  CauseStep::Kind kind = CauseStep::Kind::event;
  TrueTime at{};
  ProcessId process{};
  const Fact* fact = nullptr;
};

inline bool states_time(const Evidence& one) { return one.pattern.find("{at}") != std::string_view::npos; }

/// step_events.cpp: nothing if the clause tells of no event. An expiry is reworded to what its server has recorded.
std::optional<LocatedClause> locate(const CauseIndex& run, const Violation& violation, CauseClause clause);

/// step_context.cpp: the events that a reader needs besides `told`, which a sentence leaves out or implies.
std::vector<Evidence> context_of(const CauseIndex& run, std::span<const Violation> all, const Violation& violation,
                                 const std::vector<LocatedClause>& told);

/// step_labels.cpp
std::string label_of(const CauseIndex& run, std::span<const Violation> all, const LocatedClause& step);

/// reasons.cpp
std::string reason_for(const CauseIndex& run, const Violation& violation, const Cause& cause);

/// cause_words.cpp: without the faults that are too many, and with remarks on the test of the faults at the end.
Cause within_limits(Cause cause);
/// cause_words.cpp: `pattern` with its gaps filled from `evidence`.
std::string filled(const Trace& trace, std::string_view pattern, const Evidence& evidence,
                   const std::function<std::string(TrueTime)>& time_words);

}  // namespace lockstep::exports
