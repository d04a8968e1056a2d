// What the clients' programs intend, which tells a long wait that is planned from one that is not.
#pragma once

#include "lab/scenario/format/scenario.hpp"

namespace lockstep::analysis {

/// The longest that the client's program keeps this lock. Duration::max(): it never releases it.
Duration planned_hold(const Scenario& scenario, std::string_view client, std::string_view lock);

/// Whether a step of this kind is among them, also in a loop.
bool has_step(const std::vector<Step>& steps, StepKind kind);

/// Whether some client, or a job, acquires a lock.
bool uses_lock(const Scenario& scenario);

/// Whether some client keeps trying for that long when it does not get its lock.
bool may_wait_longer_than(Duration bound, const Scenario& scenario);

/// The client retries for ever, and has no deadline for an acquire.
void make_patient(ClientSpec& client, const LockOptions& lock);

}  // namespace lockstep::analysis
