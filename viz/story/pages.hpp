// The page of a lock's publication beside a run: which steps a scenario takes, and at which of them a client is.
#pragma once

#include <cstddef>

#include "sim/lock/page.hpp"
#include "lab/scenario/format/scenario.hpp"
#include "lab/report/state/process_log.hpp"
#include "viz/story/traffic.hpp"

namespace lockstep::viz {

/// The page of the scenario's lock, with those steps that its options take. Without steps: the lock has none.
Page page_for(const Scenario& scenario);

/// The index of the step at which the client is after `applied` facts; SIZE_MAX: at none of them.
std::size_t step_at(const Page& page, const picture::ProcessState& state, const ClientTraffic& client, std::size_t applied);

}  // namespace lockstep::viz
