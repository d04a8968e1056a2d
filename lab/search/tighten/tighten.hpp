// From one failing run to the least drift, or the shortest fault, with which its failure is possible.
// lab/search/README.md has the method and its limits.
#pragma once

#include "lab/search/tighten/question.hpp"

namespace lockstep::tightening {

/// One side of the inequality that decides a bound has several of these.
struct Term {
  enum class Kind : std::uint8_t { messages, timers, lease, key, unknown, pause, downtime, fault };

  Kind kind{};
  std::string process{};  ///< whose timers, lease, key, pause or downtime
  Duration length{0};     ///< in all, on that process's clock
  int sign = 0;           ///< of that clock's drift
  std::size_t count = 0;
};

struct Tightened {
  Amount value = 0;
  Scenario scenario;  ///< its run violates the check
  /// The violation needs `longer` to last longer than `shorter`. Both are empty unless `is_solved`.
  std::vector<Term> longer{}, shorter{};
  bool is_solved =
      false;  ///< false: replays disagreed with the constraints, so `value` is from bisection at one timing
};

/// Needs: the run of `failing` violates the check; it has no random faults; its added drift is that of set_drift().
Tightened tighten(const Scenario& failing, const BoundQuestion& question);

}  // namespace lockstep::tightening
