// A step before it is folded, selected and worded. Those decisions read its values, and never its words.
#pragma once

#include "lab/report/stage/steps.hpp"

namespace lockstep::stage {

struct Draft : Step {
  account::Clause clause{};  ///< of a step without entries
  account::Likeness likeness{};
  bool is_news = false;        ///< also if it has happened before
  std::size_t first_fact = 0;  ///< of a fault
  // Of a request, whose `end` is when it takes effect.
  TrueTime replied{};
  TrueTime outdated = TrueTime::max();  ///< from then on, a picture would not show what it says
  std::string state{};                  ///< what its server then keeps with the key: "hold count 2"

  bool is_like(const Draft& other) const {
    return kind == other.kind && subject == other.subject && likeness == other.likeness && state == other.state;
  }
  /// Of its first entry.
  AcquisitionId acquisition() const {
    return told.entries.empty() ? AcquisitionId() : told.entries.front()->acquisition;
  }
};

/// What is told of a run.
struct Scope {
  const picture::Recording& recording;
  const picture::ProcessLog& log;
  const Cast& cast;
  Telling telling;
  TimeSpan gap{};  ///< between its start and its failure
  TrueTime end = TrueTime::max();

  bool has(TrueTime at) const { return at <= end && (at < gap.begin || at >= gap.end); }
  bool has(ProcessId process) const { return telling == Telling::lesson || !process || cast.has_own_box(process); }
};

/// entries.cpp: the steps of the run's account that are within the scope, with their messages.
std::vector<Draft> account_steps(const Scope& scope);

}  // namespace lockstep::stage
