// Most libraries leave the timeout of a request to their user, so a cause that rests on it names the setting.
#pragma once

#include "lab/analysis/cause/cause_index.hpp"

namespace lockstep {

struct Scenario;

/// Adds " (node_timeout is 1 s)" to the words on a request that was given up after that time, or that hung without it.
void add_node_timeout(const Scenario& scenario, const exports::CauseIndex& run, Resource lock, Cause& cause);

}  // namespace lockstep
