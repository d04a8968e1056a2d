// Users' bytes as a short line for people, for the text of a payload.
#pragma once

#include <string>
#include <string_view>

namespace lockstep {

/// Printable ASCII with single spaces, cut after `length_max` characters.
std::string abbreviated(std::string_view text, std::size_t length_max);

}  // namespace lockstep
