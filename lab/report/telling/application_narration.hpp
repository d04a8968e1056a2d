// The steps of a failed application test. Requests have the numbers with which the timeline labels them.
#pragma once

#include "lab/report/telling/narration.hpp"

namespace lockstep::picture {

/// The last `most`.
Narration narrate_application(const Told& told, std::size_t most);

}  // namespace lockstep::picture
