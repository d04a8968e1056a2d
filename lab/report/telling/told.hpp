// A run with what was derived from it once, as everything in this folder takes it.
#pragma once

#include <algorithm>
#include <span>
#include <string>

#include "lab/analysis/index/narrator.hpp"
#include "lab/analysis/index/story.hpp"
#include "sim/check/verdict.hpp"
#include "lab/report/picture/recording.hpp"
#include "sim/trace/trace.hpp"

namespace lockstep::picture {

/// References only: all of it outlives whoever looks at it.
struct Told {
  const Trace& trace;
  const exports::Story& story;
  const account::Account& account;
  const exports::Narrator& narrator;
  std::span<const Violation> violations;
  bool goes_on = false;  ///< the trace is only the beginning of a run

  std::span<const Fact> facts() const { return trace.facts(); }
  std::string_view name(ProcessId process) const { return trace.name_of(process); }
  std::string_view name(Resource resource) const { return trace.name_of(resource); }

  /// The narrator's phrase with its subject: "alice resumes".
  std::string sentence(std::size_t fact) const {
    const ProcessId who = facts()[fact].process;
    return who ? std::string(name(who)) + ' ' + narrator.phrase(fact) : narrator.phrase(fact);
  }
  /// The index of the first such fact; SIZE_MAX if there is none.
  std::size_t find_fact(TrueTime at, ProcessId who, FactKind kind) const {
    const auto all = facts();
    auto fact = std::partition_point(all.begin(), all.end(), [at](const Fact& one) { return one.at < at; });
    for (; fact != all.end() && fact->at == at; ++fact)
      if (fact->kind == kind && fact->process == who) return static_cast<std::size_t>(fact - all.begin());
    return SIZE_MAX;
  }
  bool is_lock(Resource resource) const {
    return std::find(story.locks.begin(), story.locks.end(), resource) != story.locks.end();
  }
};

inline Told told(const Recording& recording) {
  return {recording.run.trace, recording.story, recording.account, recording.narrator, recording.run.violations,
          recording.trace().end() < TrueTime(recording.scenario.duration)};
}

}  // namespace lockstep::picture
