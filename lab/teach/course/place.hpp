// Where a student is in a lesson, in a form that survives a change of its steps.
#pragma once

#include "lab/teach/course/lesson.hpp"

namespace lockstep::course {

/// Null if it is missing. Stored progress may have any shape.
const Json& member_of(const Json& object, std::string_view key);

/// The last step up to that slide whose event has a name, and how many slides lie between the two.
Json place_of(const Lesson& lesson, std::size_t position);
/// The slide of stored progress, which has such a "place" or a release's "slide". It may lie beyond the last one.
std::size_t position_in(const Lesson& lesson, const Json& progress);

}  // namespace lockstep::course
