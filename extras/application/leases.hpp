// How long the system takes to recover from a crash. A deadline may be a TTL, a score, a column or a constant in the
// code, so it is measured. A process is crashed after each kind of write, and there is a lease if
//
// - a process that keeps polling makes a write late that it does not make late without the crash, or
// - a process that starts much later makes more writes than one that starts soon, unless it also does so when the
//   crash comes after all work.
//
// These runs skip idle time, and so miss a recovery on every 300th poll or in one minute of the hour. If a crash seems
// to leave work undone, one more run therefore makes each poll.
//
// By default, faults and daemons outlast the longest lease.
#pragma once

#include "extras/application/subject.hpp"

namespace lockstep::application {

struct MeasuredLease {
  Duration length{0};      ///< an upper bound; zero: there is none within `horizon`
  std::size_t writes = 0;  ///< after which a crash was tried
  std::size_t runs = 0;
  bool has_skipped = false;
  Duration exact_for{0};         ///< the length of the run that made each poll
  bool needs_each_poll = false;  ///< only that run recovered
  bool is_complete = true;       ///< false: some run was cut short
};

/// When the daemons last change what the final check reads, without any fault, as for a job that is delayed by a
/// minute. Zero if they have done so within the duration, or go on for ever.
Duration end_of_delayed_work(const Subject& subject, const RunRecord& plain, const RunSettings& settings);
/// Each run makes each poll until then.
inline constexpr Duration delayed_work_max = 15min;

MeasuredLease measure_lease(const Subject& subject, const RunRecord& plain, const RunSettings& settings);
/// Only that of the daemons after a crash where these faults strike, which is enough to judge their run.
MeasuredLease measure_lease_at(const std::vector<Fault>& faults, const Subject& subject, const RunRecord& plain,
                               const RunSettings& settings);

struct LateFailure {
  Duration duration{0};
  std::string message;
  bool is_of_check = false;
};

/// A duration up to `horizon` with which the run without faults fails, as when a check counts the turns of a periodic
/// job.
std::optional<LateFailure> failing_duration(const Subject& subject, const RunSettings& settings);

/// When the first key expires that the final check has read, in a test whose daemons would run on for a lease.
Duration expiry_of_evidence(const Test& test, const RunRecord& plain);

}  // namespace lockstep::application
