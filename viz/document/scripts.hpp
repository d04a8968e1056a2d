// The Lua scripts in a scenario's values, and which of them a change drops.
#pragma once

#include <string>
#include <vector>

#include "lab/input/json_text.hpp"

namespace lockstep::viz {

struct Script {
  std::string pointer, name;
  std::string text;  ///< empty: the scenario only names its file
};

/// Of the scenario's lock, its clients' and its variants'.
std::vector<Script> scripts_in(const Json& values);

/// Those whose text `before` holds and `after` does not. Editing a script does not drop it.
std::vector<Script> dropped_scripts(const Json& before, const Json& after);

}  // namespace lockstep::viz
