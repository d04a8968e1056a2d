// What became of the files that have no row in the gradebook.
#pragma once

#include <string>

#include "lab/teach/classroom/roster.hpp"

namespace lockstep::grading {

/// Paragraphs to follow the gradebook. They name every such file, however many there are. Empty: there is none.
std::string file_list(const Roster& roster);

}  // namespace lockstep::grading
