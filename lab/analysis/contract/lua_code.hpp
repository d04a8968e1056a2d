// Looks for calls and declarations in the text of a Lua lock.
#pragma once

#include <string_view>

namespace lockstep::analysis {

/// Whether a Lua script has this code outside its comments and strings. White space does not count.
bool has_lua_code(std::string_view script, std::string_view code);

}  // namespace lockstep::analysis
