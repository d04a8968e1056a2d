// What somebody who knows another language probably meant.
#pragma once

#include <string>
#include <string_view>

namespace lockstep::lua_lock {

/// `message`: an error of Lua itself, which begins with "NAME:LINE:".
std::string with_hint(std::string message, std::string_view script);

}  // namespace lockstep::lua_lock
