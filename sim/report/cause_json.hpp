// The field `cause` of `run --json`.
#pragma once

#include "sim/analysis/cause/cause.hpp"
#include "sim/input/json_text.hpp"

namespace lockstep {

struct CauseJson {
  CauseJson(const Trace& trace, const Violation& violation, const Cause& cause);

  Json value;
};

}  // namespace lockstep
