// The clients' programs as text, in the words of the scenario file.
#pragma once

#include <vector>

#include "lab/scenario/format/settings.hpp"

namespace lockstep {

/// A line for each client, or for neighbours that do the same: {"bob", "from 1s: acquire file, work 2s, release file"}.
std::vector<SettingLine> programs_of(const Scenario& scenario);

}  // namespace lockstep
