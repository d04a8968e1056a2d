// Why a submission does not pass, and what is held against a single run of it.
#pragma once

#include <optional>
#include <string>

#include "lab/analysis/contract/contract.hpp"
#include "lab/teach/grade/grade.hpp"

namespace lockstep::grading {

struct Objection {
  std::string rule{};  ///< equal for runs that fail in the same way
  std::string reason;  ///< a phrase for the gradebook
  std::string missed;  ///< a phrase for a beginner, without the faults and timing
  std::optional<Scenario> shown_by{};
  bool has_circumstances = true;  ///< false: `missed` says all
  Grade::Result result = Grade::Result::fail;
  std::optional<Check> check{};       ///< that `shown_by` violates; its cause then says what is missed
  std::optional<std::size_t> fact{};  ///< of `shown_by`: the step of a Lua lock's call at this event is told as well
};

/// For the submission's own run: the whole goal, with its numbers. Errors: RunError.
std::optional<Objection> objection_to_own_run(const Exercise& exercise, const analysis::Contract& contract,
                                              const Scenario& scenario, const Run& run);

/// For a run of a fix with other faults or another timing. Waiting that ends with an injected fault is no violation,
/// and clients have to finish only if there is none. Errors: RunError.
std::optional<Objection> objection_to_variant(const Exercise& exercise, const analysis::Contract& contract,
                                              const Scenario& scenario, const Run& run);

}  // namespace lockstep::grading
