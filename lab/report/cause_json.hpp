// The cause in the report of `run`: its steps, and the field `cause` of --json.
#pragma once

#include "lab/analysis/cause/steps.hpp"
#include "lab/input/json_text.hpp"

namespace lockstep {

struct CauseJson {
  CauseJson(const Trace& trace, const Violation& violation, const Cause& cause, CauseSteps numbered);

  CauseSteps steps;
  bool is_one_sentence;  ///< in a brief report
  Json value;
};

}  // namespace lockstep
