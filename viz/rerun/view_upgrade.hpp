// A view file patches the scenario as the viewer wrote it out, and versions differ in what they write.
#pragma once

#include "lab/input/json_text.hpp"
#include "viz/rerun/view_file.hpp"

namespace lockstep::viz {

/// Applies one step of a JSON Patch, also where it refers to a setting that only an earlier version wrote out.
/// Errors: Json::exception if the step does not fit.
void apply_stored_step(Json& scenario, Json step);

/// Translates the process names in a view that release 83a18df or earlier saved of a catalogue scenario, unless
/// `scenario` is a copy that still has those names.
void upgrade_names(ViewFile& view, const Json& scenario);

}  // namespace lockstep::viz
