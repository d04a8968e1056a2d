// What of a run fits into one picture: which stretch of time, and which lanes. What is left out is counted, so that the
// picture can say so.
#pragma once

#include <string>
#include <vector>

#include "lab/report/picture/occasion.hpp"
#include "lab/report/picture/recording.hpp"
#include "lab/report/picture/timeline.hpp"

namespace lockstep::picture {

/// Of the whole run; Recording::folding has the result.
Folding folded_lanes(const Recording& recording);

/// What a picture must show of a run to explain this violation.
TimeSpan span_of(const Cause& cause, const Violation& violation);

struct Excerpt {
  explicit Excerpt(const Recording& recording, Occasion occasion = Occasion::page);

  Axis axis;
  Folding folding;
  std::vector<std::string> left_out;  ///< one phrase each
};

}  // namespace lockstep::picture
