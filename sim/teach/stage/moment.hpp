// A place in a run, as the stage shows it.
#pragma once

#include <algorithm>
#include <map>
#include <string>

#include "sim/report/picture/recording.hpp"

namespace lockstep::stage {

struct Moment {
  TrueTime at{};
  std::size_t fact = 0;  ///< the last that has happened
  /// While a step's messages travel, those whom they have reached are shown as of a later fact.
  std::map<ProcessId, std::size_t> later_facts;
  bool has_every_message = false;  ///< else only the slow ones are shown in flight

  std::size_t fact_of(ProcessId process) const {
    const auto later = later_facts.find(process);
    return later == later_facts.end() ? fact : std::max(fact, later->second);
  }
};

/// From when on it is a violation. A wait becomes one when it exceeds its bound.
Moment onset_of(const picture::Recording& recording, const Violation& violation);

bool is_semaphore(const picture::Recording& recording, Resource lock);

/// Or else the last.
std::size_t first_fact_at(std::span<const Fact> facts, TrueTime at);

/// Rounded as length_text() does.
Duration as_told(Duration length);
/// "2.5 s", "0.04 s", "1 min".
std::string length_text(Duration length);

}  // namespace lockstep::stage
