// Whether a submission stays within the changes that its exercise allows.
#pragma once

#include <string>

#include "sim/study/exercise/exercise.hpp"

namespace lockstep::grading {

/// The JSON pointer of a setting that was changed and may not be; empty: there is none. Texts, expectations and the
/// rules themselves do not count, nor does writing out a default.
/// Needs: `scenario` was read from `values`.
std::string forbidden_change(const Exercise& exercise, const Json& values, const Scenario& scenario);

}  // namespace lockstep::grading
