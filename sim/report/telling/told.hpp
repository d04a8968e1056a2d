// A run with what was derived from it once, as everything in this folder takes it.
#pragma once

#include <span>

#include "sim/analysis/index/narrator.hpp"
#include "sim/analysis/index/story.hpp"
#include "sim/check/verdict.hpp"
#include "sim/report/picture/recording.hpp"
#include "sim/trace/trace.hpp"

namespace lockstep::picture {

/// References only: all of it outlives whoever looks at it.
struct Told {
  const Trace& trace;
  const exports::Story& story;
  const exports::Narrator& narrator;
  std::span<const Violation> violations;
  bool goes_on = false;  ///< the trace is only the beginning of a run

  std::span<const Fact> facts() const { return trace.facts(); }
  std::string_view name(ProcessId process) const { return trace.name_of(process); }
  std::string_view name(Resource resource) const { return trace.name_of(resource); }
};

inline Told told(const Recording& recording) {
  return {recording.run.trace, recording.story, recording.narrator, recording.run.violations,
          recording.trace().end() < TrueTime(recording.scenario.duration)};
}

}  // namespace lockstep::picture
