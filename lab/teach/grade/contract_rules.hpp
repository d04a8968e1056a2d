// The obligations that an exercise holds a lock written in Lua to: those that its goal is about.
#pragma once

#include "lab/analysis/contract/judge.hpp"
#include "lab/teach/grade/objection.hpp"

namespace lockstep::grading {

bool has_lua_lock(const Scenario& scenario);

/// The others wait for a later exercise, so that a first lock needs no TTL and a second no owner token.
analysis::ObligationSet obligations_of(const Exercise& exercise);

/// It applies only to the Lua lock of a fix.
analysis::Contract contract_for(const Exercise& exercise, const Scenario& scenario);

std::optional<Objection> broken_obligation(const Exercise& exercise, const analysis::Contract& contract,
                                           const Scenario& scenario, const Run& run);

}  // namespace lockstep::grading
