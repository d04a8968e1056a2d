// Which bound is wanted, and what a worst case may change to reach it.
#pragma once

#include <map>
#include <set>
#include <string>

#include "lab/search/tighten/timed_run.hpp"

namespace lockstep::tightening {

/// In ppm of a drift, or in microseconds of a fault's length.
using Amount = std::int64_t;

struct BoundQuestion {
  Check check{};
  /// The unknown is the length of the added faults of this kind. Nothing: it is the drift of all `drifting` clocks.
  std::optional<FaultKind> length_of{};
  /// The scenario's first so many faults stay as they are. The others were added, and may begin at any time.
  std::size_t own_faults = 0;
  std::set<std::string, std::less<>> drifting{};       ///< the processes whose clocks may be fast or slow
  Amount drift = 0;                                    ///< by so much, unless that is the unknown
  std::map<std::string, Range, std::less<>> starts{};  ///< of the clients that may move
  /// Between a client and a server, both ways. Other links keep to their distributions.
  std::map<std::pair<std::string, std::string>, Range> delays{};

  bool is_unknown(const FaultSpec& fault, std::size_t index) const {
    return index >= own_faults && fault.kind == length_of && fault.lasts;
  }
};

}  // namespace lockstep::tightening
