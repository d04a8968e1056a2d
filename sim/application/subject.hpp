// A test with its code, and the bounds of its schedules.
#pragma once

#include "sim/application/locks.hpp"
#include "sim/application/run.hpp"

namespace lockstep::application {

struct Subject {
  const Test& test;
  Adapter& adapter;
  SeenLocks locks{};

  /// Lets a run with a fault skip idle time, if the test has a long lease.
  RunSettings skipping(const Schedule& schedule, RunSettings settings) const;
  /// Exactly as the schedule says, and held to the locks' obligations.
  RunRecord replay(const Schedule& schedule, const RunSettings& settings) const;
  /// With those skips. A final check that fails after a fault counts only if the daemons do
  /// not recover within the horizon.
  RunRecord try_out(const Schedule& schedule, const RunSettings& settings) const;
  /// The same, but a run that fails has skipped no time.
  RunRecord run(const Schedule& schedule, const RunSettings& settings) const;
  /// With another duration for the daemons.
  RunRecord run_for(Duration duration, const Schedule& schedule, RunSettings settings, bool skips) const;
  /// Whether the final check that has failed passes at the horizon, and not because the keys that it reads expire.
  bool recovers(const RunRecord& failed, const RunSettings& settings) const;

  /// The user's bound for pauses or restarts, or else 30 s, or 10 s more than the longest TTL of a lock or lease.
  Duration longest(Fault::Kind kind) const;
  /// The least and the greatest that such a fault may have.
  std::pair<Duration, Duration> lengths_of(const Fault& fault) const;
  /// Until when a process lets others start: its end, or that of its longest downtime.
  Duration presence_of(std::size_t process, const RunRecord& run) const;
  /// Whether the faults, delays and starts of the run are within the bounds.
  bool admits(const RunRecord& run) const;
  /// The part of that which needs no run.
  bool admits(const Schedule& schedule) const;
  /// Without idle time at its beginning.
  Schedule from_zero(Schedule schedule) const;
};

/// A process that does not end would poll until the timeout in each trial, so these skip idle time.
RunSettings for_trials_near(const RunRecord& failed, RunSettings settings);

}  // namespace lockstep::application
