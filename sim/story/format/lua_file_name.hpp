// Whether a text is the name of a Lua file, rather than a script or the name of a lock.
#pragma once

#include <algorithm>
#include <string_view>

namespace lockstep {

/// One line that ends in ".lua", in any case.
inline bool is_lua_file_name(std::string_view text) {
  constexpr std::string_view extension = ".lua";
  const auto is_same = [](char lower, char found) {
    return lower == (found >= 'A' && found <= 'Z' ? found - 'A' + 'a' : found);
  };
  return text.size() >= extension.size() && text.find('\n') == std::string_view::npos &&
         std::equal(extension.rbegin(), extension.rend(), text.rbegin(), is_same);
}

}  // namespace lockstep
