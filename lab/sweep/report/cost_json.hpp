// A tally's costs as JSON and back.
#pragma once

#include "lab/input/json_text.hpp"
#include "lab/sweep/engine/cost_tally.hpp"

namespace lockstep {

Json json_of_costs(const CostTally& costs);
/// False: these are not the values of a tally's costs.
bool read_costs(const Json& json, CostTally& costs);

}  // namespace lockstep
