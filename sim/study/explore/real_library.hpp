// What a real library does not declare, as a built-in lock does, but shows in runs without faults.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/story/run.hpp"

namespace lockstep::explore {

struct RealLibrary {
  bool needs_majority = false;
  /// It states no end of the validity time, and reports a loss when it sees fit.
  bool has_endless_lease = false;
  /// How long after the grant it first renews its key.
  std::optional<Duration> renews_after{};
  /// Of its key, which need not be the scenario's.
  std::optional<Duration> ttl{};
  /// Sentences about what is likely a mistake in the lock file or the scenario.
  std::vector<std::string> warnings{};
};

/// Nothing: the scenario's lock is not that of --lock-command.
std::optional<RealLibrary> observe_real_library(const Scenario& scenario);

/// The first client alone holds a lock for two of `ttl`. Needs: the scenario has clients and no jobs.
Run run_long_critical_section(const Scenario& scenario, Duration ttl);

}  // namespace lockstep::explore
