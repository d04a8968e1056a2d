#include "extras/application/recovery.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <boost/algorithm/string/trim.hpp>
#include <utility>

#include "extras/application/narration.hpp"
#include "sim/kernel/lock_error.hpp"
#include "sim/trace/abbreviated.hpp"

namespace lockstep::application {
namespace {

constexpr std::array<Duration, 5> further_waits = {1min, 5min, 30min, 2h, horizon};

/// By key, the steps of `run` after `from` that change what the final check of `checked` has read.
std::map<std::string, std::vector<const Step*>> later_changes(const RunRecord& checked, const RunRecord& run,
                                                              Duration from) {
  const std::size_t check = checked.schedule.starts.size();
  std::set<std::string> read;
  for (const Step& step : checked.steps)
    for (const Access& access : step.accesses)
      if (step.process == check) read.insert(access.key);
  std::map<std::string, std::vector<const Step*>> changes;
  for (const Step& step : run.steps) {
    if (step.process == check || step.at <= from || step.at > run.end) continue;
    for (const Access& access : step.accesses)
      if ((access.changes_value || step.kind == Step::Kind::expiry) && !access.key.starts_with(row_locks_key("")) &&
          (read.contains(access.key) || access.key == every_sql_key ||
           read.contains(access.key.starts_with(sql_key("")) ? every_sql_key : every_key)))
        changes[access.key].push_back(&step);
  }
  return changes;
}

bool deletes_from(const RunRecord& run, const Step& step, const std::string& key) {
  const std::string& name = step.request == none ? step.name : run.steps[step.request].name;
  return name == "DELETE" || name == "TRUNCATE" ||
         std::any_of(step.accesses.begin(), step.accesses.end(),
                     [&](const Access& access) { return access.key == key && access.only_deletes; });
}

std::string key_text(const std::string& key) {
  return printable(abbreviated(boost::trim_left_copy_if(key, std::logical_not()), 40));
}

bool has_passed(const RunRecord& run) { return !run.failure && !run.is_cut_short; }

RunRecord continued_with_skips(const Subject& subject, const RunRecord& failed, Duration duration,
                               RunSettings settings) {
  const Test& test = subject.test;
  if (!failed.has_skipped) settings.exact_until = failed.end + (test.needs_each_poll ? test.lease : 0ns);
  return subject.run_for(duration, failed.schedule, settings, true);
}

class RecoveryJudge {
 public:
  RecoveryJudge(const Subject& subject, const RunSettings& settings, bool is_trial)
      : subject_(subject), test_(subject.test), settings_(settings), is_trial_(is_trial) {}

  /// A run that has waited for the lease or for delayed work and passed may have failed without that wait.
  RunRecord with_early_check(RunRecord run, Duration duration) const {
    if (!has_passed(run) || !test_.has_daemon() || length_of(run) == duration ||
        later_changes(run, run, run.calm_from + duration).empty())
      return run;
    RunRecord early = subject_.run_for(duration, run.schedule, settings_, test_.skips_idle_time());
    if (!may_be_too_early(test_, early)) return early.is_cut_short ? early : run;
    if (const std::string deletion = deleted_evidence(early, run); !deletion.empty()) {
      if (early.has_skipped) early = subject_.run_for(duration, run.schedule, settings_, false);
      early.shortened_to = duration;
      early.why_not_excused = deletion;
      if (!has_passed(early)) return early;
    }
    if (run.has_skipped && !settings_.trusts_skips) {
      run = subject_.replay(run.schedule, settings_);
      run.is_hidden_by_skips = run.failure.has_value();
    }
    if (has_passed(run) && early.failure) run.excused = {*early.failure, duration, length_of(run)};
    return run;
  }

  RunRecord with_longer_wait(RunRecord failed) const {
    if (!failed.shortened_to && may_be_too_early(test_, failed) && may_recover(subject_, failed, settings_)) try {
        wait_longer(failed);
      } catch (const RunError&) {  // from code that the test's own runs need not reach
        return failed;
      }
    return failed;
  }

 private:
  Duration length_of(const RunRecord& run) const { return test_.duration_of_daemons(run.schedule.fault_count() > 0); }

  void wait_longer(RunRecord& failed) const {
    RunSettings exact = settings_;
    for (const Duration more : further_waits) {
      const Duration duration = length_of(failed) + more;
      RunRecord later = continued_with_skips(subject_, failed, duration, settings_);
      if (!has_passed(later)) continue;
      // Once skips have misled for this schedule, nothing says that the wait will pay.
      if (failed.is_hidden_by_skips && is_trial_) return;
      if (failed.is_hidden_by_skips) exact.most_steps = steps_of_each_poll;
      std::string loss = lost_evidence(failed, later);
      if (loss.empty() && later.has_skipped && !settings_.trusts_skips) {
        later = subject_.run_for(duration, failed.schedule, exact, false);
        if (has_passed(later)) loss = lost_evidence(failed, later);
      }
      if (!loss.empty()) {
        failed.why_not_excused = loss;
      } else if (later.is_cut_short) {
        failed.is_cut_short = !failed.is_hidden_by_skips;
      } else if (later.failure) {
        failed.is_hidden_by_skips = true;
        failed.why_not_excused = fmt::format("This schedule also fails with a duration of {}.", length_text(duration));
        continue;
      } else if (const auto failure = std::exchange(failed.failure, std::nullopt)) {
        failed.excused = {*failure, length_of(failed), duration};
        failed.failure = broken_obligation(test_, subject_.locks, failed);
      }
      return;
    }
  }

  /// Why the later pass shows no recovery; empty if it does.
  std::string lost_evidence(const RunRecord& failed, const RunRecord& later) const {
    for (const auto& [key, steps] : later_changes(failed, later, failed.end))
      if (std::any_of(steps.begin(), steps.end(), [](const Step* step) { return step->kind == Step::Kind::expiry; }))
        return fmt::format("The check holds later, when {} has expired. If that is a recovery, set a longer duration.",
                           key_text(key));
    return deleted_evidence(failed, later);
  }

  /// A recovery deletes too, as when it empties a list of jobs. Housekeeping also does so late in the plain run.
  std::string deleted_evidence(const RunRecord& failed, const RunRecord& later) const {
    std::optional<RunRecord> calm;
    for (const auto& change : later_changes(failed, later, failed.end)) {
      const std::vector<const Step*>& steps = change.second;
      const auto deletes = [&](const Step* step) {
        return step->kind != Step::Kind::expiry && deletes_from(later, *step, change.first);
      };
      const auto deletion = std::find_if(steps.begin(), steps.end(), deletes);
      if (deletion == steps.end() || !std::all_of(steps.begin(), steps.end(), [&](const Step* step) {
            return deletes(step) || step->name == "COMMIT";
          }))
        continue;
      if (!calm) calm = subject_.run_for(horizon, test_.plain_schedule(), settings_, true);
      for (const auto& [key, usual] : later_changes(failed, *calm, Test::usual_duration))
        for (const Step* step : usual)
          if (step->name == (*deletion)->name && step->place == (*deletion)->place && deletes_from(*calm, *step, key))
            return fmt::format(
                "The check holds later, when {} has deleted from {}. It does so in the plain run too, so that is no "
                "recovery.",
                step->place.empty() ? step->name : step->place, key_text(change.first));
    }
    return "";
  }

  const Subject& subject_;
  const Test& test_;
  const RunSettings& settings_;
  bool is_trial_;
};

}  // namespace

bool may_be_too_early(const Test& test, const RunRecord& run) {
  return test.has_daemon() && !test.has_own_duration && run.failure && run.failure->process == test.processes.size();
}

bool may_recover(const Subject& subject, const RunRecord& failed, const RunSettings& settings) try {
  return has_passed(continued_with_skips(subject, failed, horizon, settings));
} catch (const RunError&) {  // from code that the test's own runs need not reach
  return false;
}

RunRecord with_recovery(const Subject& subject, RunRecord run, const RunSettings& settings, bool is_trial) {
  const RecoveryJudge judge(subject, settings, is_trial);
  if (subject.test.has_delayed_work()) run = judge.with_early_check(std::move(run), Test::usual_duration);
  run = judge.with_longer_wait(judge.with_early_check(std::move(run), subject.test.duration));
  run.is_cut_short |= run.failure && subject.test.has_daemon() && settings.should_stop();
  if (run.is_cut_short) run.failure.reset();
  return run;
}

}  // namespace lockstep::application
