// The search behind one cell of the matrix.
#pragma once

#include <optional>

#include "lab/search/matrix/matrix.hpp"

namespace lockstep::matrix {

struct SearchedCell {
  Cell cell;
  /// The run that shows the harm, or without any the first that was tried. Only if it was asked for.
  std::optional<Scenario> witness;
};

/// Errors: std::runtime_error with the input of a run that has no verdict.
SearchedCell search_cell(const Algorithm& lock, Trouble trouble, const MatrixOptions& options, bool wants_witness);

}  // namespace lockstep::matrix
