// What a run's verdict says nothing about, although the user has put it into the scenario.
#pragma once

#include <string>

#include "lab/report/picture/recording.hpp"

namespace lockstep::viz {

/// "Fault 2 never fired", "The run ends while alice is paused". Empty: there is no such thing.
std::string doubt_about(const picture::Recording& recording);

/// "Fault 1 now strikes alice at another step": it has a fixed time, and an edit has shifted its client's requests.
/// Or the TTL that came with another lock. Empty: there is none.
std::string side_effect_of_edit(const picture::Recording& before, const picture::Recording& after);

}  // namespace lockstep::viz
