// How much work a scenario is, before it runs.
//
// Duration times rate, from above but not by far: every loop goes round as fast as its steps' expected times allow, or
// as fast as a client that is always refused, and every client that retries does so from its start to the end. Good enough
// to tell a story from a file that would keep the machine busy for days; not a prediction, and no guard: run() counts.
#pragma once

#include "lab/scenario/format/scenario.hpp"

namespace lockstep {

/// Expected events of a run. Infinite when something goes round without time passing.
double estimate_events(const Scenario& scenario);
/// Of a run of another length.
double estimate_events(const Scenario& scenario, Duration length);

}  // namespace lockstep
