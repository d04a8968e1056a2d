// A run as far as it has got at one instant.
#pragma once

#include "lab/report/picture/recording.hpp"

namespace lockstep::picture {

/// As beginning_of(), up to a time at which there need be no fact: a key expires without one.
RecordingPtr run_until(const Recording& whole, TrueTime end);

}  // namespace lockstep::picture
