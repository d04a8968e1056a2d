// Decides whether a final check that fails when the daemons are stopped has only come too early.
//
// A skip (idle_time.hpp) lets the heartbeat of a live process expire, and so can cause a recovery that no real run has.
// Runs with skips therefore only suggest how long to wait. A failed check is excused by a run that makes each poll.
#pragma once

#include "extras/application/subject.hpp"

namespace lockstep::application {

/// Whether the final check has failed, and the test leaves it to Lockstep how long its daemons run.
bool may_be_too_early(const Test& test, const RunRecord& run);

/// Whether the check holds at the horizon, with skips. Needs: may_be_too_early.
bool may_recover(const Subject& subject, const RunRecord& failed, const RunSettings& settings);

/// Takes a run of any outcome, and returns the one that counts for its schedule. If a check has failed and later
/// held, that one has `excused`. `is_trial`: the run only serves to shrink or explain a failure, and gives no verdict.
RunRecord with_recovery(const Subject& subject, RunRecord run, const RunSettings& settings, bool is_trial);

}  // namespace lockstep::application
