#include "extras/application/subject.hpp"

#include <algorithm>

#include "extras/application/recovery.hpp"

namespace lockstep::application {

RunRecord Subject::replay(const Schedule& schedule, const RunSettings& settings) const {
  RunRecord record = run_test(test, schedule, adapter, settings);
  if (!record.failure && !record.is_cut_short) record.failure = broken_obligation(test, locks, record);
  return record;
}

RunSettings Subject::skipping(const Schedule& schedule, RunSettings settings) const {
  if (test.skips_idle_time() && schedule.fault_count() > 0)
    settings.skips_from = test.has_own_duration || test.has_delayed_work() ? test.duration : 0ns;
  return settings;
}

RunSettings for_trials_near(const RunRecord& failed, RunSettings settings) {
  if (failed.failure && failed.failure->kind == Failure::Kind::stuck) settings.skips_from = 1min;
  settings.trusts_skips = !failed.is_hidden_by_skips;
  return settings;
}

RunRecord Subject::run(const Schedule& schedule, const RunSettings& settings) const {
  RunSettings first = skipping(schedule, settings);
  // A skip after the fault could be what ends a process's wait, and without daemons no early check would show that.
  if (first.skips_from && !test.has_daemon()) first.skips_from = test.timeout;
  RunRecord record = replay(schedule, first);
  if (record.failure && record.has_skipped) record = replay(schedule, settings);
  return with_recovery(*this, std::move(record), settings, false);
}

RunRecord Subject::try_out(const Schedule& schedule, const RunSettings& settings) const {
  return with_recovery(*this, replay(schedule, settings.trusts_skips ? skipping(schedule, settings) : settings),
                       settings, true);
}

RunRecord Subject::run_briefly(const Schedule& schedule, const RunSettings& settings) const {
  RunRecord record = replay(schedule, settings);
  if (record.failure &&
      (record.failure->kind != Failure::Kind::error ||
       (may_be_too_early(test, record) && may_recover(*this, record, settings)) || settings.should_stop()))
    record.failure.reset();
  return record;
}

RunRecord Subject::run_for(Duration duration, const Schedule& schedule, RunSettings settings, bool skips) const {
  Test longer = test;
  longer.duration = duration;
  longer.has_own_duration = true;
  if (skips) settings.skips_from = test.duration;
  return run_test(longer, schedule, adapter, settings);
}

Duration Subject::longest(Fault::Kind kind) const {
  Duration length = std::max<Duration>(30s, test.lease + 10s);
  for (const auto& entry : locks) length = std::max<Duration>(length, entry.second.time_to_expiry() + 10s);
  return test.menu.contains(kind) ? test.menu.at(kind).value_or(length) : length;
}

std::pair<Duration, Duration> Subject::lengths_of(const Fault& fault) const {
  using enum Fault::Kind;
  const ProcessSpec& process = test.processes[fault.point.process];
  if (fault.kind == delay) return {1us, jitter};
  if (fault.kind == pause) return {1us, longest(pause)};
  if (fault.kind == crash && process.downtime) return {*process.downtime, *process.downtime};
  if (fault.kind == crash && process.restarts) return {std::min<Duration>(100ms, longest(crash)), longest(crash)};
  if (const auto recorder = test.recorders.find(fault.point.step);
      fault.kind == slow_effect && recorder != test.recorders.end())
    return {1us, recorder->second.takes_at_most - recorder->second.takes};
  return {0ns, 0ns};
}

Duration Subject::presence_of(std::size_t process, const RunRecord& run) const {
  const bool is_daemon = test.processes[process].is_daemon;
  Duration until = is_daemon ? test.duration / 2 : run.end;
  for (const Step& step : run.steps)
    if (step.kind == Step::Kind::exit && step.process == process) until = step.at;
  for (std::size_t i = 0; i < run.strikes.size(); ++i) {
    const Fault& fault = run.schedule.faults[i];
    if (fault.point.process != process || fault.kind == Fault::Kind::delay) continue;
    const Duration end =
        run.visits[run.strikes[i]].at + (fault.kind == Fault::Kind::crash ? longest(fault.kind) : fault.length);
    until = fault.kind == Fault::Kind::crash && !test.processes[process].restarts ? end : std::max(until, end);
  }
  return until;
}

bool Subject::admits(const Schedule& schedule) const {
  std::vector<Duration> delays(test.processes.size());
  for (const Fault& fault : schedule.faults) {
    const auto [least, most] = lengths_of(fault);
    if (fault.length < least || fault.length > most) return false;
    if (fault.kind == Fault::Kind::delay ? (delays[fault.point.process] += fault.length) > jitter
                                         : !test.menu.contains(fault.kind))
      return false;
    const auto recorder = test.recorders.find(fault.point.step);
    if (fault.kind == Fault::Kind::failed_effect && (recorder == test.recorders.end() || !recorder->second.fails))
      return false;
    if (fault.kind == Fault::Kind::disconnect && recorder != test.recorders.end()) return false;
  }
  for (std::size_t i = 0; i < delays.size(); ++i)
    if (schedule.starts[i] < 0ns || test.processes[i].start.value_or(schedule.starts[i]) != schedule.starts[i])
      return false;
  return schedule.fault_count() <= test.max_faults;
}

bool Subject::admits(const RunRecord& run) const {
  std::multimap<Duration, std::size_t> starts;
  Duration covered{0};
  for (std::size_t i = 0; i < test.processes.size(); ++i) {
    starts.emplace(run.schedule.starts[i], i);
    covered = std::max(covered, test.processes[i].start.value_or(0ns));
  }
  for (const auto& [start, process] : starts) {
    if (start > covered + jitter && start <= run.end) return false;
    covered = std::max(covered, presence_of(process, run));
  }
  return admits(run.schedule);
}

Schedule Subject::from_zero(Schedule schedule) const {
  const Duration first = *std::min_element(schedule.starts.begin(), schedule.starts.end());
  if (std::none_of(test.processes.begin(), test.processes.end(),
                   [](const ProcessSpec& one) { return one.start.has_value(); }))
    for (Duration& start : schedule.starts) start -= first;
  return schedule;
}

}  // namespace lockstep::application
