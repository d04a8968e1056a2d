// A cause as reports and pictures give it: one short reason, then numbered steps in order of time.
#pragma once

#include "lab/analysis/cause/cause.hpp"

namespace lockstep {

/// An event of the trace, the begin of a fault, or the end of a lease on its holder's own clock.
struct CauseStep {
  enum class Kind : std::uint8_t { event, fault, deadline, violation };

  Kind kind = Kind::event;
  TrueTime at{};
  ProcessId process{};  ///< none for a job that is due
  /// Index into the trace. A deadline has none, nor has a fault that the trace does not record, such as `cache_fill`.
  std::optional<std::size_t> fact{};
  std::size_t fault = 0;  ///< as Evidence::fault
  std::string text{};     ///< a clause: "alice was paused from 0.050012 s to 15.000 s"
  std::string brief{};    ///< the same with rounded times
  std::string label{};    ///< for the lane of `process`: "paused for 15 s"
};

struct CauseSteps {
  std::string reason;            ///< a sentence; empty if the mechanism is unknown
  std::vector<CauseStep> steps;  ///< numbered from 1
  std::string remark;            ///< a sentence on what is no event, and on the test of the faults; may be empty
};

/// `cause` is that of `violation`, which is one of `all`.
CauseSteps steps_of(const Trace& trace, const exports::Story& story, std::span<const Violation> all,
                    const Violation& violation, const Cause& cause);

/// "The reason. (1) first step; (2) second step", without a final full stop, for a report that has no room for a list.
std::string paragraph_of(const CauseSteps& cause);

/// Whether one pause of the holder is all that `describe` tells. Then a brief report needs no steps.
bool is_one_pause(const Cause& cause);

}  // namespace lockstep
