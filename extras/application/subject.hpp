// A test with its code, and the bounds of its schedules.
#pragma once

#include "extras/application/locks.hpp"
#include "extras/application/run.hpp"

namespace lockstep::application {

struct Subject {
  const Test& test;
  Adapter& adapter;
  SeenLocks locks{};

  /// Lets a run with a fault skip idle time, if the test has a long lease.
  RunSettings skipping(const Schedule& schedule, RunSettings settings) const;
  /// Exactly as the schedule says, and held to the locks' obligations.
  RunRecord replay(const Schedule& schedule, const RunSettings& settings) const;
  /// For a verdict. A run that fails has skipped no time, and its daemons have had time to recover (recovery.hpp).
  RunRecord run(const Schedule& schedule, const RunSettings& settings) const;
  /// Faster, to shrink or explain a failure: a run that fails may have skipped time.
  RunRecord try_out(const Schedule& schedule, const RunSettings& settings) const;
  /// Before the lease is known. It reports only an error that more time does not seem to cure, so a pass means nothing.
  RunRecord run_briefly(const Schedule& schedule, const RunSettings& settings) const;
  /// With another duration for the daemons.
  RunRecord run_for(Duration duration, const Schedule& schedule, RunSettings settings, bool skips) const;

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

/// A process that does not end would poll until the timeout in each trial, so these skip idle time. They trust
/// a skip unless that hides this failure.
RunSettings for_trials_near(const RunRecord& failed, RunSettings settings);

}  // namespace lockstep::application
