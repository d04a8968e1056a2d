// `lockstep explain` for a run that breaks an obligation and violates no check.
#pragma once

#include "cli/common/failure_command.hpp"

namespace lockstep {

int explain_breach(const ChosenFailure& chosen, Console console);

}  // namespace lockstep
