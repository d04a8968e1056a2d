// What a student is told about an objection.
#pragma once

#include <string>

#include "lab/teach/grade/objection.hpp"

namespace lockstep::grading {

/// Whole sentences: what was missed, under which faults and timing, and at which steps a Lua lock went wrong.
/// `submitted`: nullptr if it cannot be read.
std::string sentence_for(const Objection& objection, const Scenario* submitted, std::uint64_t events_max);

}  // namespace lockstep::grading
