// A view file patches the scenario as the viewer wrote it out, and versions differ in what they write.
#pragma once

#include "sim/story/format/json_text.hpp"

namespace lockstep::viz {

/// Applies one step of a JSON Patch, also where it refers to a setting that only an earlier version wrote out.
/// Errors: Json::exception if the step does not fit.
void apply_stored_step(Json& scenario, Json step);

}  // namespace lockstep::viz
