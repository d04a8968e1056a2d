// Views and scenarios that come from a stranger, and must not make their reader open any other file.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "lab/input/json_text.hpp"

namespace lockstep {

/// What is wrong with the version, the scenario's type or the form of the edits; empty: nothing.
std::string problem_of_view(const Json& view);

/// The scenario with a view's "overrides"; nothing if they do not fit. Needs: a view without a problem.
std::optional<Json> apply_edits(Json scenario, const Json& view);

/// The JSON pointer of a value that names a Lua file or a file of measurements; empty: there is none. Measurements that
/// `trusted` names at the same place do not count. Edits can add such a value, so ask after applying them.
std::string named_file(const Json& values, const Json& trusted = {});

/// In one line, with the number of the others.
std::string first_problem(const std::vector<Problem>& problems);

}  // namespace lockstep
