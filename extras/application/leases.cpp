#include "extras/application/leases.hpp"

#include <algorithm>

#include "extras/application/idle_time.hpp"
#include "extras/application/step_relations.hpp"
#include "sim/kernel/lock_error.hpp"

namespace lockstep::application {
namespace {

constexpr std::array<Duration, 16> lease_lengths = {20s,   30s,   1min,  2min,  3min,  5min,   7min, 10min,
                                                    15min, 20min, 30min, 45min, 75min, 150min, 5h,   horizon};

struct WritesOfKind {
  Duration first = never;
  std::size_t count = 0;
};
using WritesByKind = std::map<std::uint64_t, WritesOfKind>;

/// Those that come so long after the run's fault, or after its start. Their times count from there too.
WritesByKind writes_after(Duration wait, const RunRecord& run, Duration from = 0ns) {
  const Duration begin = run.strikes.empty() ? 0ns : run.visits[run.strikes.front()].at;
  WritesByKind writes;
  for (const Step& step : run.steps)
    if (const std::uint64_t kind = kind_of_write(step);
        kind != 0 && step.at >= std::max(begin + wait, from) && step.at <= run.end)
      writes[kind] = {std::min(writes[kind].first, step.at - begin), writes[kind].count + 1};
  return writes;
}

WritesByKind all_writes(const RunRecord& run) { return writes_after(-run.end, run); }

class LeaseMeter {
 public:
  LeaseMeter(const Subject& subject, const RunRecord& plain, RunSettings settings)
      : subject_(subject), plain_(plain), test_(subject.test), settings_(std::move(settings)) {
    test_.has_check = false;
    test_.has_own_duration = true;
    test_.timeout = horizon;
    test_.menu.clear();  // with the user's bounds
    settings_.skips_from = 0ns;
    if (subject.test.has_delayed_work()) settings_.exact_until = plain.end;
  }

  MeasuredLease take() {
    std::set<std::pair<std::size_t, std::uint64_t>> tried;
    std::set<const Step*> requests;
    for (const Step& part : plain_.steps) {
      const std::uint64_t kind = kind_of_write(part);
      if (kind == 0 || part.process >= test_.processes.size()) continue;
      const Step& step = part.is_request() ? part : plain_.steps[part.request];
      if (!step.is_request() || !tried.emplace(test_.processes[step.process].group, kind).second ||
          !requests.insert(&step).second)
        continue;
      const Point point{step.process, Point::Side::after, step.name, step.nth};
      ++found_.writes;
      if (test_.has_daemon()) {
        wait_for_daemons({Fault::Kind::crash, point, 100ms});
        if (step.kind == Step::Kind::effect && test_.recorders.contains(step.name) && test_.recorders[step.name].fails)
          wait_for_daemons({Fault::Kind::failed_effect, point});
      }
      start_late(point);
    }
    return result();
  }

  MeasuredLease take_at(const std::vector<Fault>& faults) {
    for (const Fault& fault : faults)
      if (fault.kind != Fault::Kind::delay) wait_for_daemons({Fault::Kind::crash, fault.point, 100ms});
    return result();
  }

 private:
  struct Unrecovered {
    Fault fault;
    bool follows_effect = false;
    WritesByKind made;
  };

  MeasuredLease result() {
    if (unrecovered_ && (unrecovered_->follows_effect || test_.lease == 0ns)) make_each_poll(*unrecovered_);
    found_.length = test_.lease;
    return found_;
  }

  RunRecord run(std::vector<Fault> faults, Duration duration, RunSettings::Restarts restarts) try {
    Schedule schedule = test_.plain_schedule();
    schedule.faults = std::move(faults);
    test_.duration = std::max(duration, settings_.exact_until);
    settings_.restarts = restarts;
    RunRecord record{.is_cut_short = true};
    if (!settings_.should_stop()) record = run_test(test_, schedule, subject_.adapter, settings_);
    ++found_.runs;
    found_.is_complete &= !record.is_cut_short || !settings_.skips_from;
    found_.has_skipped |= record.has_skipped;
    return record;
  } catch (const RunError&) {  // the test need not allow these restarts
    found_.is_complete = false;
    return {.is_cut_short = true};
  }

  /// To the first length that is not too short.
  void raise_lease(const std::function<bool(Duration)>& is_too_short) {
    if (test_.lease > 0ns && !is_too_short(test_.lease)) return;
    const auto last = lease_lengths.end() - 1;
    test_.lease = *std::partition_point(std::upper_bound(lease_lengths.begin(), last, test_.lease), last, is_too_short);
  }

  WritesByKind late_writes(const RunRecord& run) const { return writes_after(9s, run, settings_.exact_until); }

  void wait_for_daemons(const Fault& fault) {
    const RunRecord crashed = run({fault}, horizon, RunSettings::Restarts::crashed);
    found_.is_complete &= crashed.end >= horizon || !crashed.has_ignored_failure;
    WritesByKind late = late_writes(crashed);
    if (!late.empty() && !periodic_) periodic_ = late_writes(run({}, horizon + 1min, RunSettings::Restarts::crashed));
    std::erase_if(late, [this](const auto& one) { return periodic_->contains(one.first); });
    if (late.empty()) return note_undone_work(fault, crashed);
    Duration recovered{0};
    for (const auto& one : late) recovered = std::max(recovered, one.second.first);
    // A skip may pass a deadline by far, so shorter runs narrow it down. It also fires timers early, hence the margin.
    raise_lease([&](Duration lease) {
      const Duration duration = lease - lease / 8;
      if (duration >= recovered || duration < recovered / 4) return duration < recovered;
      const WritesByKind made = late_writes(run({fault}, duration, RunSettings::Restarts::crashed));
      return std::any_of(late.begin(), late.end(), [&](const auto& one) { return !made.contains(one.first); });
    });
  }

  /// Keeps the crash that is likeliest to repeat an effect.
  void note_undone_work(const Fault& fault, const RunRecord& crashed) {
    Unrecovered one{fault, test_.recorders.contains(fault.point.step), all_writes(crashed)};
    if (!crashed.has_skipped || fault.kind != Fault::Kind::crash || (unrecovered_ && unrecovered_->follows_effect))
      return;
    for (const auto& [kind, writes] : all_writes(plain_))
      if (one.made[kind].count < writes.count) unrecovered_ = one;
  }

  void make_each_poll(Unrecovered skipped) {
    settings_.skips_from.reset();
    settings_.most_steps = steps_of_each_poll;
    const RunRecord exact = run({skipped.fault}, 2h, RunSettings::Restarts::crashed);
    found_.exact_for = exact.end;
    WritesByKind due = all_writes(plain_), made;
    Duration recovered{0};
    for (const Step& step : exact.steps)
      if (const std::uint64_t kind = kind_of_write(step); kind != 0 && step.at <= exact.end &&
                                                          ++made[kind].count > skipped.made[kind].count &&
                                                          made[kind].count <= std::max<std::size_t>(due[kind].count, 1))
        recovered = std::max(recovered, step.at);
    found_.needs_each_poll = recovered > 0ns;
    if (found_.needs_each_poll) raise_lease([recovered](Duration lease) { return lease < recovered; });
  }

  WritesByKind writes_of_restart(const Point& point, Duration downtime) {
    return writes_after(downtime, run({{Fault::Kind::crash, point, downtime}}, 10s, RunSettings::Restarts::all));
  }

  /// The kinds that a restart after `lease` has more of.
  std::set<std::uint64_t> writes_beyond(WritesByKind soon, const Point& point, Duration lease) {
    std::set<std::uint64_t> kinds;
    for (const auto& [kind, writes] : writes_of_restart(point, lease + 10s))
      if (writes.count > soon[kind].count && (soon[kind].count == 0 || !test_.has_daemon())) kinds.insert(kind);
    return kinds;
  }

  Duration usual_downtime() const {
    return Subject{test_, subject_.adapter, subject_.locks}.longest(Fault::Kind::crash);
  }

  /// What time alone adds, since the process has done its work before it crashes.
  const std::set<std::uint64_t>& scheduled_writes(std::size_t process) {
    const auto [known, is_new] = scheduled_.try_emplace(process);
    const auto last = std::find_if(plain_.visits.rbegin(), plain_.visits.rend(),
                                   [process](const Visit& visit) { return visit.point.process == process; });
    if (is_new) known->second = writes_beyond(writes_of_restart(last->point, usual_downtime()), last->point, horizon);
    return known->second;
  }

  void start_late(const Point& point) {
    const Duration usual = usual_downtime();
    if (usual >= horizon) return;
    const WritesByKind soon = writes_of_restart(point, usual);
    for (const auto& [kind, writes] : soon)
      if (!test_.has_daemon() && writes.first > 2 * (usual + plain_.end))
        raise_lease([waited = writes.first](Duration lease) { return lease < waited; });
    const auto is_too_short = [&](Duration lease) {
      if (lease + 10s <= usual) return true;
      const std::set<std::uint64_t> more = writes_beyond(soon, point, lease);
      return std::all_of(more.begin(), more.end(),
                         [&](std::uint64_t kind) { return scheduled_writes(point.process).contains(kind); });
    };
    if (!is_too_short(horizon)) raise_lease(is_too_short);
  }

  const Subject& subject_;
  const RunRecord& plain_;
  Test test_;
  RunSettings settings_;
  MeasuredLease found_;
  std::optional<WritesByKind> periodic_;
  std::optional<Unrecovered> unrecovered_;
  std::map<std::size_t, std::set<std::uint64_t>> scheduled_;  // by process
};

}  // namespace

Duration end_of_delayed_work(const Subject& subject, const RunRecord& plain, const RunSettings& settings) try {
  const Test& test = subject.test;
  if (!test.has_daemon() || !test.has_check || test.has_own_duration) return 0ns;
  Step check;
  for (const Step& step : plain.steps)
    if (step.process == test.processes.size())
      check.accesses.insert(check.accesses.end(), step.accesses.begin(), step.accesses.end());
  const auto last_change = [&](Duration duration, bool skips) {
    const RunRecord run = subject.run_for(duration, plain.schedule, settings, skips);
    Duration last{0};
    const bool has_failed_early = run.end < duration && run.failure && run.failure->process != test.processes.size();
    if (run.is_cut_short || has_failed_early) return last;
    for (const Step& step : run.steps)
      if (step.process < test.processes.size() && step.at > plain.end && step.at <= run.end &&
          kind_of_write(step) != 0 && shares_data(step, check))
        last = std::max(last, step.at);
    return last;
  };
  // Each skip doubles the time, so a chain of delays seems much longer than it is.
  const Duration skipped = last_change(horizon, true);
  if (skipped == 0ns || skipped > horizon / 2) return 0ns;
  const Duration exact = last_change(std::min(skipped + 10s, 2 * delayed_work_max), false);
  return exact > 0ns ? exact : skipped > delayed_work_max ? skipped : 0ns;
} catch (const RunError&) {  // from code that the test's own runs need not reach
  return 0ns;
}

MeasuredLease measure_lease(const Subject& subject, const RunRecord& plain, const RunSettings& settings) {
  if (subject.test.menu.empty() || subject.test.max_faults == 0) return {};
  return LeaseMeter(subject, plain, settings).take();
}

MeasuredLease measure_lease_at(const std::vector<Fault>& faults, const Subject& subject, const RunRecord& plain,
                               const RunSettings& settings) {
  return LeaseMeter(subject, plain, settings).take_at(faults);
}

Duration expiry_of_evidence(const Test& test, const RunRecord& plain) {
  Duration first = never;
  if (!test.has_daemon() || test.has_own_duration) return first;
  for (const Step& step : plain.steps)
    for (const Access& access : step.accesses)
      if (step.process == test.processes.size()) first = std::min(first, access.deadline);
  return first;
}

std::optional<LateFailure> failing_duration(const Subject& subject, const RunSettings& settings) try {
  const auto passes = [&](Duration duration) {
    return duration <= subject.test.duration ||
           !subject.run_for(duration, subject.test.plain_schedule(), settings, true).failure;
  };
  if (!subject.test.has_daemon() || passes(horizon)) return std::nullopt;
  const Duration duration = *std::partition_point(lease_lengths.begin(), lease_lengths.end() - 1, passes);
  if (duration <= subject.test.duration) return std::nullopt;
  const std::optional<Failure> failure =
      subject.run_for(duration, subject.test.plain_schedule(), settings, false).failure;
  if (!failure) return std::nullopt;
  return LateFailure{duration, failure->message, failure->process == subject.test.processes.size()};
} catch (const RunError&) {  // from code that the test's own runs need not reach
  return std::nullopt;
}

}  // namespace lockstep::application
