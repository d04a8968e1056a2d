// A pass must prove progress: a lock that nobody gets violates no safety check.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "lab/analysis/failure.hpp"

namespace lockstep::analysis {

/// Each client's last acquire of each lock, if it was refused or is still waiting; the longest wait first. Those of a
/// job's workers are left out, since a worker only wants somebody to do the job.
std::vector<const Acquisition*> unserved_attempts(const Scenario& scenario, const Run& run);
/// A release that is still under way at the end, after more than `bound`; or nullptr.
const Acquisition* hanging_release(const Run& run, Duration bound);

/// A client that gives up waits too briefly to show a stuck lock. Returns one of those that `run` has left without
/// their lock, if it would show one by retrying until `duration`. Errors: RunError.
std::optional<std::string> client_that_hides_stuck_lock(const Scenario& scenario, const Run& run, Duration duration);

/// Proof that a lock stops its clients although nothing else goes wrong.
struct NoProgress {
  std::string what;   ///< a phrase: "without any fault, no client acquires "job""
  Scenario scenario;  ///< shows it: without faults, long enough, and with clients that do not give up
  Failure failure;
  bool is_violation = true;  ///< false: no check reports it, and `failure.violation` means nothing
  bool has_grant = false;
  /// A program keeps the lock for ever while another waits to finish. That may be meant, and is not the lock's fault.
  bool is_programs_fault = false;
};

/// Runs the scenario without its faults, and on past its end while a client waits. Nothing: each client gets its lock,
/// or waits behind a holder. Errors: RunError, from a user's lock or a scenario that exceeds a limit as it is.
std::optional<NoProgress> find_no_progress(const Scenario& scenario);
/// The same, but only if the lock is at fault.
std::optional<NoProgress> find_blocking_lock(const Scenario& scenario);

/// The work that a run gets done. A fix must not buy safety with it.
struct Activity {
  std::size_t clients = 0;  ///< that acquired a lock
  std::size_t locks = 0;    ///< that were acquired
  std::size_t writes = 0;   ///< that a store accepted
  std::size_t lapses = 0;   ///< critical sections that outlasted the validity that the lock claimed
};
Activity activity_of(const Run& run);
/// A phrase that says how `found` falls short; empty: it does not.
std::string missing_activity(const Activity& found, const Activity& reference);

}  // namespace lockstep::analysis
