// What somebody can notice of an incident without knowing its cause. A cause lists the signs that it leaves.
#pragma once

#include <string>
#include <string_view>

#include "extras/choose/job_system.hpp"

namespace lockstep::choose {

/// The signs of a symptom, each with its meaning.
std::string signs_of(Symptom symptom);

/// Why `noticed` is no list of the symptom's signs. Empty: it is one.
std::string problem_with_signs(std::string_view noticed, Symptom symptom);

/// By how much `noticed` makes a cause likelier that leaves the signs `left`. Zero: it is ruled out.
double support_of(std::string_view noticed, std::string_view left);

/// The question that separates the causes best. Empty: it is answered.
std::string open_question(const JobSystem& system);

}  // namespace lockstep::choose
