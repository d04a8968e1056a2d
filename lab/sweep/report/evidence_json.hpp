// The evidence for a sweep's caveats, as part of a tally's JSON.
#pragma once

#include "lab/analysis/caveat_evidence.hpp"
#include "lab/input/json_text.hpp"

namespace lockstep {

Json json_of_evidence(const analysis::CaveatEvidence& evidence);
/// False if these are not the values of such evidence.
bool read_evidence(const Json& json, analysis::CaveatEvidence& evidence);

}  // namespace lockstep
