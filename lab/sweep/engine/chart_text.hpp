// The words and elements that a sweep's charts are written with, as SVG.
#pragma once

#include <string>
#include <string_view>

#include "lab/sweep/engine/figures.hpp"

namespace lockstep {

/// With the characters that HTML and XML reserve written as entities.
std::string escaped(std::string_view text);

/// A value in as few characters as tell it: {"exponential": "5s"} as "exponential 5s".
std::string axis_label(const Json& value);

}  // namespace lockstep
