// Whether a text is the name of a Lua file, rather than a script or the name of a lock.
#pragma once

#include <string_view>

#include "sim/kernel/ascii.hpp"

namespace lockstep {

/// One line that ends in ".lua", in any case.
inline bool is_lua_file_name(std::string_view text) {
  constexpr std::string_view extension = ".lua";
  return text.size() >= extension.size() && text.find('\n') == std::string_view::npos &&
         equal_ignoring_case(text.substr(text.size() - extension.size()), extension);
}

}  // namespace lockstep
