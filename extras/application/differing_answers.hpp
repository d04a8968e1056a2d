// In words, how two answers of a process to the same events differ.
#pragma once

#include <array>

#include "lab/input/json_text.hpp"

namespace lockstep::application {

/// The first action that differs, as each has it, with the differing part and the place.
std::array<std::string, 2> differing_actions(const Json& one, const Json& other);

/// Without the lines of source code, which an adapter finds in a stack of limited depth and so not every time.
Json without_places(Json answer);

}  // namespace lockstep::application
