// What a run's verdict says nothing about, although the user has put it into the scenario.
#pragma once

#include <string>

#include "sim/report/picture/recording.hpp"

namespace lockstep::viz {

/// "Fault 2 never fired", "The run ends while alice is paused". Empty: there is no such thing.
std::string doubt_about(const picture::Recording& recording);

}  // namespace lockstep::viz
