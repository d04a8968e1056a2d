// Names a file that is in none of the formats of measurements, so that it is refused once and not row by row.
#pragma once

#include <string_view>

#include "lab/input/problem.hpp"

namespace lockstep::measuring {

/// What a file that could not be read as a table seems to be, and how to get measurements from it. Empty if it does
/// look like a table. `text` is plain_text(bytes).
std::string_view foreign_format_of(std::string_view bytes, std::string_view text);

Problem unsupported_format(std::string_view seems_to_be);

}  // namespace lockstep::measuring
