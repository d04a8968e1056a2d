// A step before it is folded, selected and worded. Those decisions read its values, and never its words.
#pragma once

#include <fmt/format.h>

#include "lab/report/stage/steps.hpp"

namespace lockstep::stage {

/// Words that can stand anywhere in a sentence.
struct Clause {
  std::string words;
  bool keeps_case = true;  ///< it begins with a name
  bool has_stop = false;
};

/// Needs: a pattern that begins with a lower-case word, or with a gap for a name.
template <class... Values>
Clause say(std::string_view pattern, const Values&... values) {
  return {fmt::format(fmt::runtime(pattern), values...), pattern.front() == '{'};
}

struct Draft : Step {
  Clause clause;
  /// With its kind and subject, these tell it from another step that says something else.
  std::vector<std::int64_t> traits;
  std::string command;
  std::size_t repeats = 0;         ///< it stands for so many that repeat an earlier step
  bool is_news = false;            ///< also if it has happened before
  std::size_t first_fact = 0;      ///< of a fault
  std::vector<ProcessId> servers;  ///< of an expiry
  // Of a request, whose `end` is when it takes effect.
  TrueTime replied{};
  TrueTime outdated = TrueTime::max();  ///< from then on, a picture would not show what it says
  AcquisitionId acquisition{};
  bool has_parts = false;  ///< servers did different things with it
  bool queues = false;
  bool leaves_at_once = false;
  bool enters = false;  ///< it tells the grant too

  bool is_like(const Draft& other) const {
    return is_request() == other.is_request() && (is_request() || kind == other.kind) && subject == other.subject &&
           enters == other.enters && traits == other.traits && command == other.command && servers == other.servers;
  }
};

/// What is told of a run, and in which words.
struct Scope {
  const picture::Recording& recording;
  const picture::ProcessLog& log;
  const Cast& cast;
  Telling telling;
  bool is_for_cues = false;  ///< see Step::cue
  RecordWords words = is_for_cues ? RecordWords() : log.record_words();
  TimeSpan gap{};  ///< between its start and its failure
  TrueTime end = TrueTime::max();

  bool is_scripted() const { return telling == Telling::scripted; }
  bool has(TrueTime at) const { return at <= end && (at < gap.begin || at >= gap.end); }
  bool has(ProcessId process) const { return is_scripted() || !process || cast.has_own_box(process); }
  /// "alice's key"; without an owner, "the key". Among several locks it has the lock's name.
  std::string record_of(ProcessId owner, Resource lock = {}) const;
  /// Of the key that the fact sets, changes or ends. None: it is not known, or the lock is shared.
  ProcessId owner_in(std::size_t fact, bool is_overwritten = false) const;
};

}  // namespace lockstep::stage
