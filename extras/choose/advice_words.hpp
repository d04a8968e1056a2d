// The sentences of the advice: the answer, and each kind of change with its price.
#pragma once

#include "extras/choose/advice.hpp"
#include "extras/choose/changes.hpp"

namespace lockstep::choose {

/// Sets the answer of the advice and its parts.
void write_answer(const JobSystem& system, const Changes& changes, Advice& advice);
/// Needs, as write_answer() and steps_for(): `searched`, `is_partial` and `atomic` of the advice.
std::string answer_for(const JobSystem& system, const Changes& changes, const Advice& advice);
std::vector<AdviceStep> steps_for(const JobSystem& system, const Changes& changes, const Advice& advice);

/// The main cause of its duplicates, as a clause.
std::string cause_words(const JobSystem& system, const Findings& found);
/// Which guessed input its number mostly rests on, and what to measure; empty: none.
std::string guess_words(const JobSystem& system, const Findings& found, std::string_view subject);
/// " (with guessed pauses)": what scales its number, if the user has not said it.
std::string assumed_words(const JobSystem& system, const Findings& found);
/// "31 s", "never".
std::string recovery_words(const Findings& found);

}  // namespace lockstep::choose
