// A counterexample that can be told in a sentence.
#pragma once

#include "lab/teach/grade/objection.hpp"

namespace lockstep::grading {

/// The same objection, with as much of the submission's own timing as possible, and short, round faults. It takes a few
/// dozen runs within the exercise's limits. Needs: `objection` is of objection_to_variant().
Objection simplified(const Exercise& exercise, const analysis::Contract& contract, Objection objection,
                     const Scenario& submitted);

/// The same objection to the run without the exercise's faults, if it fails so too: they are then not to blame.
/// Errors: RunError.
Objection without_needless_faults(const Exercise& exercise, const analysis::Contract& contract, Objection objection,
                                  Scenario submitted);

}  // namespace lockstep::grading
