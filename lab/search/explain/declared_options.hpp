// Other values for the options that a lock and its service declare, for failures that no known remedy covers.
#pragma once

#include "lab/search/explain/explain.hpp"

namespace lockstep {

/// Words and flags come first, then objects that are absent, then numbers. None has been run, and the reader rejects
/// those that do not apply. `has_numbers`: these mostly shift the timing, which only a search tells from a remedy.
std::vector<Experiment> declared_options(const Scenario& scenario, const Json& source, bool has_numbers);

}  // namespace lockstep
