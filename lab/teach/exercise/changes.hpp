// Whether a submission stays within the changes that its exercise allows.
#pragma once

#include <string>

#include "lab/teach/exercise/exercise.hpp"

namespace lockstep::grading {

/// The JSON pointer of a setting that was changed and may not be; empty: there is none. Texts, expectations and the
/// rules themselves do not count, nor does writing out a default.
/// Needs: `scenario` was read from `values`.
std::string forbidden_change(const Exercise& exercise, const Json& values, const Scenario& scenario);

/// A fault may be removed if the exercise's "may_change" names it as a whole: "/faults/0".
bool may_be_removed(const Exercise& exercise, std::size_t fault);

}  // namespace lockstep::grading
