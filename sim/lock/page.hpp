// The page of a lock's publication: its steps, numbered as in the source, and how one sees at which of them a client is.
// The viewer shows it beside a run. A lock gives its page in its row of its folder's list.cpp.
#pragma once

#include <string_view>
#include <vector>

#include "sim/trace/operation.hpp"
#include "sim/trace/phase.hpp"
#include "sim/trace/store_operations.hpp"

namespace lockstep {

/// When a client is at a step: its phase, and the operation it last asked for.
struct StepSign {
  Phase phase{};
  Operation asking = no_operation;  ///< none: any, or nothing open
  bool waits = false;               ///< for an answer; false: it has them
  bool at_grant = false;            ///< only at the very event of the grant
};

/// What a step belongs to: to the lock itself, or to an option that a scenario takes or leaves.
enum class StepPart : std::uint8_t {
  lock,
  fencing,
  extension,
  wait,
  place  ///< where the locks' keys live: {"place": PageStep::place}
};

struct PageStep {
  std::string_view number;  ///< as in the source; empty: our own heading, such as "Release"
  std::string_view text;
  std::vector<StepSign> signs;
  StepPart part = StepPart::lock;
  std::string_view place;
};

struct Page {
  std::string_view title;
  std::string_view reference;
  std::vector<PageStep> steps;
};

/// What every page has between the grant and the release.
inline PageStep critical_section() {
  constexpr Phase inside = Phase::inside;
  return {"",
          "Critical section: work on the protected resource while the lock is valid.",
          {{inside, no_operation, false},
           {inside, store::op::write, true},
           {inside, store::op::read, true},
           {inside, store::op::write_fenced, true},
           {inside, store::op::write_if, true},
           {inside, store::op::add, true},
           {inside, store::op::decrement, true},
           {inside, store::op::raise_fence, true}}};
}

}  // namespace lockstep
