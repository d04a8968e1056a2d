// The field `cause` of `run --json`.
#pragma once

#include "lab/analysis/cause/cause.hpp"
#include "lab/input/json_text.hpp"

namespace lockstep {

/// Its field `broken` is null.
Json json_of(const Trace& trace, const Violation& violation, const Cause& cause);

}  // namespace lockstep
