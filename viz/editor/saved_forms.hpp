// An edited scenario as files hold it.
#pragma once

#include "lab/input/json_text.hpp"
#include "lab/scenario/run.hpp"

namespace lockstep::viz {

struct RenewedScenario {
  Json json;
  std::string note{};  ///< which of the author's expectations were dropped, or kept undecided
};

/// For a scenario file. It expects the violations of `run`, never a
/// check that held in it, and what else the original expected unless that is now false. `scenario` is `json` as read.
/// Without a run, the expectations stay as they are.
RenewedScenario with_renewed_expectations(Json json, const Scenario& scenario, const Run* run);

/// For a view file: a JSON Patch that holds a Lua lock whole, since its file may change. Without an original, it holds
/// everything.
Json view_patch(const Json* original, const Json& edited);

}  // namespace lockstep::viz
