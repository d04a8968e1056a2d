// A scenario's title, and the names of its processes.
#pragma once

#include <vector>

#include "viz/editor/edit.hpp"

namespace lockstep::viz {

Edit with_title(Json scenario, const std::string& title);

/// Clients, populations, servers and stores.
std::vector<std::string> names_to_edit(const Json& scenario);
/// Faults, steps, expectations and an experiment follow.
Edit with_name(Json scenario, const std::string& old_name, const std::string& name);

}  // namespace lockstep::viz
