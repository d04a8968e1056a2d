// What the numbers of an answer rest on that the user never said.
#pragma once

#include <string>

#include "extras/choose/advice.hpp"
#include "extras/choose/changes.hpp"

namespace lockstep::choose {

/// The system that was simulated, with its guesses marked, and the pasted code that was not.
std::vector<AnswerLine> simulated_lines(const JobSystem& system, const Option& option);
/// Why these names of a pasted text leave no verdict, and what to do.
std::string unread_doubt(const std::vector<std::string>& names);

// Each gives whole sentences, or nothing.

/// What must be known before any number: options that are not used, and doubtful measurements.
std::string input_warnings(const JobSystem& system);
/// The duplicates come from lengths beyond the last percentile that was given.
std::string tail_words(const JobSystem& system, const Findings& found);
/// Of a lock that belongs to an SQL session.
std::string pooler_words(const JobSystem& system, const Changes& changes);
/// "17 over 15 s a month per process", for half of the lock's TTL.
std::string pause_count_words(const JobSystem& system, const Option& option);

}  // namespace lockstep::choose
