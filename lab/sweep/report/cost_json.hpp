// A tally's costs as JSON and back.
#pragma once

#include "lab/scenario/format/json_cursor.hpp"
#include "lab/sweep/engine/cost_tally.hpp"

namespace lockstep {

Json json_of_costs(const CostTally& costs);
void read_costs(const JsonCursor& at, CostTally& costs);

}  // namespace lockstep
