// Whether the open file's expectations held, as `lockstep run` says it.
#pragma once

#include <string>

#include "viz/shell/model.hpp"

namespace lockstep::viz {

struct FileVerdict {
  analysis::TestResult result = analysis::TestResult::held;
  std::string label;    ///< "Expectations failed"; empty: there is nothing to judge
  std::string details;  ///< a line for each expectation that did not hold, and each reason why one was not tested
};

/// Only of the file's own run. Its expectations are not about an edited version, or about a run of its experiment.
FileVerdict file_verdict(const Model& model);

}  // namespace lockstep::viz
