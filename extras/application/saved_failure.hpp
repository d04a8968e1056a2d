// A failing schedule as a file: README.md.
#pragma once

#include "extras/application/locks.hpp"
#include "lab/input/json_text.hpp"

namespace lockstep::application {

struct SavedFailure {
  Schedule schedule;
  SeenLocks locks;     ///< so that a replay under a debugger is a single run
  std::string misfit;  ///< why it is not one of this test as that is now; empty: it is
  Duration lease{0}, duration = Test::usual_duration;
  bool lacks_keys = false;  ///< some keys of `locks` are not the true ones
};

/// For `lockstep view`; a replay does not read them. Needs: the run has failed.
Json saved_steps(const Test& test, const SeenLocks& locks, const RunRecord& run);
/// The secrets are masked in the steps and in the keys of locks.
std::string saved_failure_text(const Test& test, const SeenLocks& locks, const Schedule& schedule, Json steps = {},
                               Secrets secrets = {});
/// Errors: RunError, with all problems.
SavedFailure read_saved_failure(const std::string& path, const Test& test);
bool is_saved_failure(const std::string& path);

}  // namespace lockstep::application
