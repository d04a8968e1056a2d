// An option as its user has to configure it. Everything here follows from what was simulated.
#pragma once

#include <string>
#include <vector>

#include "sim/study/choose/option.hpp"

namespace lockstep::choose {

/// Lines of code or configuration, in the library's own terms.
std::vector<std::string> library_settings(const Option& option);

/// `values`, the description of a system, with this option as the lock in use.
Json system_with(Json values, const JobSystem& system, const Option& option);

}  // namespace lockstep::choose
