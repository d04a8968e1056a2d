#include "extras/application/session.hpp"

#include <algorithm>
#include <boost/algorithm/string/replace.hpp>
#include <filesystem>
#include <ostream>

#include "extras/application/inspection.hpp"
#include "extras/application/leases.hpp"
#include "extras/application/masking.hpp"
#include "extras/application/narration.hpp"
#include "extras/application/recovery.hpp"
#include "extras/application/report.hpp"
#include "extras/application/saved_failure.hpp"
#include "extras/application/setup.hpp"
#include "lab/input/input_log.hpp"
#include "lab/report/output.hpp"
#include "lab/report/progress.hpp"
#include "lab/scenario/variation.hpp"
#include "sim/kernel/lock_error.hpp"
#include "sim/kernel/phrases.hpp"

namespace lockstep::application {
namespace {

using Cache = Conversations::Cache;
constexpr Duration usual_budget = 30s, longest_usual_budget = 5min;
constexpr Duration longest_budget_with_lease = 15min;  // each run with a fault waits for the recovery
constexpr const char* saved_note = "This is the saved failure, which is tried first.\n";

/// For a warning, which needs one: the last that a step has, and so usually the final check's.
std::string place_of_test(const RunRecord& plain) {
  const auto last =
      std::find_if(plain.steps.rbegin(), plain.steps.rend(), [](const Step& step) { return !step.place.empty(); });
  return last == plain.steps.rend() ? "explore:0" : last->place;
}

/// One call of `explore`.
class Exploration {
 public:
  Exploration(const Session& session, const Json& action, const InitialData& initial, const FirstSetup& setup)
      : session_(session),
        setups_(session, setup, action.value("identity_at", "")),
        setup_seconds_(setup.seconds),
        test_(read_test(action)),
        adapter_{session.command, patience_after(setup, session)} {
    test_.initial = initial;
    if (action.value("draws_identity", false))
      adapter_.forks = [this](const std::string& identity) { return setups_.forks_as(identity); };
    else if (action.contains("forks"))
      adapter_.forks = [path = action["forks"].get<std::string>()](const std::string&) { return path; };
  }

  Json result() { return session_.replay.empty() ? explore() : replay(); }

 private:
  /// To wait for a lock's expiry is not to be stuck.
  void set_locks(const SeenLocks& locks) {
    subject_.locks = locks;
    if (!test_.has_own_timeout) test_.timeout = std::max(test_.timeout, 2 * test_.lease);
    for (const auto& entry : locks)
      if (!test_.has_own_timeout) test_.timeout = std::max(test_.timeout, 2 * entry.second.time_to_expiry());
  }

  Duration budget(bool has_minimum) const {
    const Duration most = test_.lease >= 1min ? longest_budget_with_lease : longest_usual_budget;
    return test_.budget.value_or(has_minimum ? usual_budget : most);
  }
  bool is_spent(Duration budget) const {
    return session_.is_interrupted() || stopwatch_.seconds() - setups_.seconds() - uncounted_seconds_ >
                                            std::chrono::duration<double>(budget).count();
  }
  RunSettings within_budget(Cache cache) const {
    return {.cache = cache, .should_stop = [this] { return is_spent(budget(false)); }};
  }

  RunSettings unlimited(Cache cache) const { return {.cache = cache, .should_stop = session_.is_interrupted}; }

  Json verdict(std::string_view outcome, const std::string& report) const {
    return {{"outcome", outcome},
            {"report", report},
            {"complete", outcome == "passed" && coverage_.is_all_complete()},
            {"runs", coverage_.all_runs()},
            {"digest", to_hex(coverage_.digest)},
            {"warnings", inspection_.warnings()}};
  }

  Json replay() {
    const SavedFailure saved = read_saved_failure(session_.replay, test_);
    if (!saved.misfit.empty()) throw RunError(session_.replay + ": " + saved.misfit);
    test_.lease = saved.lease;
    if (!test_.has_own_duration) test_.duration = saved.duration;
    set_locks(saved.lacks_keys ? locks_in(test_, subject_.replay(test_.plain_schedule(), unlimited(Cache::unused)))
                               : saved.locks);
    const RunRecord run = subject_.replay(saved.schedule, unlimited(Cache::unused));
    coverage_.runs[Coverage::single] = 1;
    coverage_.digest = run.digest;
    if (run.failure) return failed(run, "");
    if (run.is_cut_short) throw RunError("No verdict: the run was cut short.");
    return verdict("passed", fmt::format("The saved schedule does not fail{}. Nothing else was tried.\n",
                                         run.strikes.size() < saved.schedule.faults.size()
                                             ? ", and the code no longer reaches all of its steps"
                                             : ""));
  }

  /// It counts only if the test as it is now allows such a run.
  std::optional<RunRecord> failing_run(const Schedule& schedule, Cache cache) const {
    if (!subject_.admits(schedule)) return std::nullopt;
    RunRecord run = subject_.run(schedule, within_budget(cache));
    if (!run.failure || !subject_.admits(run)) return std::nullopt;
    return run;
  }

  std::optional<SavedFailure> saved_failure() const {
    std::error_code error;
    if (!std::filesystem::exists(test_.file + ".json", error)) return std::nullopt;
    const InputLog earlier_result;  // which a new failure replaces
    SavedFailure saved = read_saved_failure(test_.file + ".json", test_);
    if (!saved.misfit.empty()) return std::nullopt;
    return saved;
  }

  /// The next stage has a budget of its own.
  void renew_budget() { uncounted_seconds_ = stopwatch_.seconds() - setups_.seconds(); }

  /// Looks ahead for this run alone, if more time could change its outcome.
  std::optional<RunRecord> confirmed(const RunRecord& brief, const RunRecord& plain) {
    if (!brief.failure || !subject_.admits(brief)) return std::nullopt;
    if (!may_be_too_early(test_, brief)) return brief;
    const MeasuredLease lease = measure_lease_at(brief.schedule.faults, subject_, plain, within_budget(Cache::used));
    if (!lease.is_complete) return std::nullopt;
    if (lease.length == 0ns) return is_spent(budget(false)) ? std::nullopt : std::optional(brief);
    adopt(lease, plain);
    std::optional<RunRecord> run = failing_run(brief.schedule, Cache::used);
    if (!run) test_.lease = 0ns;
    return run;
  }

  /// Looking ahead makes daemons poll for hours and then lengthens each run, though many failures show within seconds.
  std::optional<Json> failure_of_short_runs(const RunRecord& plain, const std::optional<SavedFailure>& saved) {
    if (!test_.has_daemon() || test_.menu.empty() || test_.max_faults == 0 || plain.failure) return std::nullopt;
    if (saved) {
      if (saved->lease > 0ns || !subject_.admits(saved->schedule)) return std::nullopt;
      if (auto again = confirmed(subject_.run_briefly(saved->schedule, within_budget(Cache::compared)), plain))
        return shrunk(std::move(*again), saved_note);
    }
    Coverage coverage;
    const std::optional<RunRecord> brief =
        search(subject_, plain,
               {.jobs = session_.jobs,
                .should_stop = [this](bool) { return is_spent(std::min(usual_budget, budget(true))); },
                .progress = [](std::uint64_t, std::size_t) {},
                .is_brief = true},
               coverage);
    renew_budget();
    std::optional<RunRecord> found = brief ? confirmed(*brief, plain) : std::nullopt;
    if (!found) return std::nullopt;
    coverage_ = coverage;
    return shrunk(std::move(*found), "");
  }

  Json shrunk(RunRecord run, const std::string& note) {
    run = shrink(subject_, std::move(run), within_budget(Cache::used));
    if (run.shortened_to) {  // for its saved file
      test_.lease = 0ns;
      test_.duration = *run.shortened_to;
    }
    return failed(run, note);
  }

  /// Returns whether the duration has grown.
  bool wait_for_delayed_work(const RunRecord& plain) {
    const Duration end = test_.max_runs > 1 ? end_of_delayed_work(subject_, plain, within_budget(Cache::used)) : 0ns;
    if (end == 0ns) return false;
    coverage_.omits_delayed_work = end > delayed_work_max + 1min || expiry_of_evidence(test_, plain) < 3 * end;
    if (!coverage_.omits_delayed_work) test_.duration += std::chrono::ceil<std::chrono::seconds>(end);
    return !coverage_.omits_delayed_work;
  }

  /// Lets runs wait for the lease, unless the test cannot.
  void adopt(const MeasuredLease& lease, const RunRecord& plain) {
    coverage_.lease = lease;
    test_.lease = coverage_.lease.length;
    test_.needs_each_poll = coverage_.lease.needs_each_poll;
    if (test_.max_runs > 1 && (!test_.has_own_duration || test_.lease > 0ns))
      coverage_.failing_duration = failing_duration(subject_, within_budget(Cache::used));
    const std::optional<LateFailure>& late = coverage_.failing_duration;
    // A pause and the recovery after it would last so long that time alone decides the test.
    if (std::min(late && late->is_of_check ? late->duration : never, expiry_of_evidence(test_, plain)) <=
        3 * test_.lease)
      test_.lease = 0ns;
    set_locks(subject_.locks);
  }

  /// Of a slow search.
  std::string time_text() const {
    const double in_runs = stopwatch_.seconds() - setups_.seconds() - uncounted_seconds_;
    if (setup_seconds_ + stopwatch_.seconds() < 20) return "";
    const char* advice = test_.duration_of_daemons(true) > test_.duration && test_.has_daemon()
                             ? " Each run with a fault waits for the recovery, so a shorter lease is faster."
                             : " Each run repeats what the processes import and prepare, so do that before explore.";
    return fmt::format(
        "{:.0f} s for the setup{}, {:.0f} s for short runs and to look ahead, and {:.0f} s for the runs ({:.2g} s "
        "each).{}",
        setup_seconds_, setups_.cost_text(), uncounted_seconds_, in_runs,
        in_runs / static_cast<double>(std::max<std::uint64_t>(coverage_.all_runs(), 1)),
        in_runs > 0.2 * static_cast<double>(coverage_.all_runs()) ? advice : "");
  }

  Json explore() {
    const Schedule schedule = test_.plain_schedule();
    RunRecord plain = subject_.replay(schedule, within_budget(Cache::compared));
    set_locks(locks_in(test_, plain));
    if (!plain.is_cut_short) plain = subject_.replay(schedule, within_budget(Cache::compared));
    if (!plain.failure && !plain.is_cut_short && wait_for_delayed_work(plain)) {
      set_locks(locks_in(test_, subject_.replay(schedule, within_budget(Cache::compared))));
      plain = subject_.replay(schedule, within_budget(Cache::compared));
    }
    if (plain.failure && plain.failure->kind != Failure::Kind::obligation) return failed(plain, "");
    require_substance(plain);
    inspection_.inspect(schedule);
    const std::optional<SavedFailure> saved = saved_failure();
    if (std::optional<Json> result = failure_of_short_runs(plain, saved)) return std::move(*result);
    adopt(measure_lease(subject_, plain, within_budget(Cache::used)), plain);
    renew_budget();
    if (std::optional<RunRecord> again = saved ? failing_run(saved->schedule, Cache::compared) : std::nullopt)
      return shrunk(std::move(*again), saved_note);

    Progress progress(session_.err, session_.shows_progress, 1, "runs");
    progress.end_after(std::chrono::duration<double>(budget(true)).count());
    std::optional<RunRecord> found =
        search(subject_, plain,
               {session_.jobs, [this](bool has_minimum) { return is_spent(budget(has_minimum)); },
                [&progress](std::uint64_t runs, std::size_t queued) { progress.show(runs, runs + queued, ""); }},
               coverage_);
    if (found) return shrunk(std::move(*found), "");

    const bool has_verdict = coverage_.is_complete[Coverage::single];
    if (has_verdict) {
      require_progress(plain);
      for (const Schedule& sample : coverage_.samples) inspection_.inspect(sample);
    }
    const std::string limit =
        coverage_.all_runs() >= test_.max_runs ? test_.option_name("max_runs")
        : is_spent(budget(has_verdict && coverage_.is_complete[Coverage::reordered]))
            ? (test_.budget ? "the budget of " + length_text(*test_.budget) : "the default budget")
            : "the limit on a run's steps";
    const std::string runs = counted(coverage_.all_runs(), "run");
    const std::string doubts = has_verdict ? doubts_about_pass(test_, coverage_, limit) : "";
    const std::string answer =
        !doubts.empty() ? "No verdict: " + doubts
        : !has_verdict  ? fmt::format("No verdict: {} ended the search after {}, before each single fault was tried.{}",
                                      limit, runs,
                                     coverage_.all_runs() < test_.max_runs
                                          ? ""
                                          : fmt::format(" That needs {} runs.",
                                                        1 + coverage_.runs[Coverage::single] + coverage_.untried_faults))
        : coverage_.is_all_complete() ? fmt::format("No failure in {}, which are all that were planned.", runs)
                                      : fmt::format("No failure in {}, but {} ended the search.", runs, limit);
    Json result = verdict(has_verdict && doubts.empty() ? "passed" : "error",
                          answer + coverage_report(subject_, plain, coverage_, inspection_.unseen(), time_text()));
    if (const std::string warning = late_pass_warning(coverage_); has_verdict && !warning.empty())
      result["warnings"].push_back({{"at", place_of_test(plain)}, {"message", warning}});
    if (plain.rejected_statement != none)
      if (const Step& step = plain.steps[plain.rejected_statement]; !step.place.empty())
        result["warnings"].push_back(
            {{"at", step.place},
             {"message", "This statement fails without any fault, so the code after it may be untested. " +
                             printable(step.reply)}});
    return result;
  }

  void require_substance(const RunRecord& plain) const {
    const auto has_request = [&](bool of_check) {
      return std::any_of(plain.steps.begin(), plain.steps.end(), [&](const Step& step) {
        return step.is_request() && (step.process == test_.processes.size()) == of_check;
      });
    };
    if (plain.is_cut_short && is_spent(budget(false)))
      throw RunError(fmt::format("No verdict: the budget of {} ended the first run, after {}.",
                                 length_text(budget(false)), counted(plain.steps.size(), "step")));
    if (plain.is_cut_short)
      throw RunError(
          fmt::format("No verdict: the first run has over {} steps. Does a process loop without sleeping, or should it "
                      "be a daemon?",
                      steps_max));
    if (!has_request(false)) require_woken_daemons(plain);
    if (!has_request(false))
      throw RunError("No verdict: no process sent a command to Redis or called a recorder, or ran SQL.");
    if (test_.has_check && !has_request(true))
      throw RunError(
          "No verdict: the final check reads neither Redis nor a recorder, and runs no SQL. Processes share no memory "
          "with it.");
  }

  void require_woken_daemons(const RunRecord& plain) const {
    for (const Visit& sleep : plain.unfinished_sleeps) {
      const auto is_same_line = [&](const Visit& other) { return other.step == none && other.place == sleep.place; };
      if (!test_.has_own_duration && !sleep.place.empty() &&
          std::none_of(plain.visits.begin(), plain.visits.end(), is_same_line))
        throw RunError(fmt::format(
            "No verdict: {} sleeps at {} until {} s, but daemons run for only {}. Set the option duration.",
            test_.processes[sleep.point.process].name, sleep.place, sleep.at / 1s, length_text(test_.duration)));
    }
  }

  /// Whatever is to happen at most once also passes if it never happens.
  void require_progress(const RunRecord& plain) const {
    require_woken_daemons(plain);
    for (const auto& [name, recorder] : test_.recorders)
      if (!recorder.is_optional && !coverage_.effects.contains(name))
        throw RunError(fmt::format(
            "No verdict: no process called {} in any of {}. If that is right, give the recorder the option `optional`.",
            name, counted(coverage_.all_runs(), "run")));
  }

  /// Why the failure does not repeat with new processes, from what `file` holds; empty if it does.
  std::string replay_problem(const RunRecord& run, const std::optional<std::string>& file) try {
    const SavedFailure saved = file ? read_saved_failure(*file, test_) : SavedFailure{run.schedule, subject_.locks, ""};
    const RunRecord again = Subject{test_, adapter_, saved.lacks_keys ? subject_.locks : saved.locks}.replay(
        saved.schedule, unlimited(Cache::compared));
    if (!again.failure) return "It does not fail.";
    return again.failure->is_like(*run.failure) ? "" : "It fails in another way: " + headline_of(test_, again);
  } catch (const RunError& error) {
    return error.what();
  }

  /// The final check may miss only what a daemon was still going to do, and a fault may only have prolonged the run.
  std::string duration_caveat(const RunRecord& run) try {
    if (!test_.has_daemon()) return "";
    const RunSettings settings = within_budget(Cache::used);
    const Duration duration = test_.duration_of_daemons(run.schedule.fault_count() > 0);
    if (run.failure->process != test_.processes.size()) {
      if (run.end <= test_.duration || run.schedule.fault_count() == 0) return "";
      const Duration longer = std::chrono::ceil<std::chrono::seconds>(run.end + test_.duration);
      const RunRecord calm = subject_.run_for(longer, test_.plain_schedule(), settings, false);
      if (!calm.failure || !calm.failure->is_like(*run.failure)) return "";
      return fmt::format("With a duration of {}, that line also fails without any fault.\n", length_text(longer));
    }
    if (!run.why_not_excused.empty())
      return fmt::format("Daemons were stopped after the duration of {}. {}\n", length_text(duration),
                         run.why_not_excused);
    const auto passes = [&](Duration longer, bool skips) {
      const RunRecord again = subject_.run_for(longer, run.schedule, settings, skips);
      return !again.failure && !again.is_cut_short;
    };
    for (const Duration more : {Duration(1min), Duration(5min), Duration(30min), horizon})
      if (passes(duration + more, true) && passes(duration + more, false))
        return fmt::format(
            "Daemons were stopped after the duration of {}. With a duration of {}, this schedule passes. That is a "
            "recovery only if no later write hides the failure.\n",
            length_text(duration), length_text(duration + more));
    return fmt::format("Daemons were stopped after the duration of {}{}.\n", length_text(duration),
                       test_.has_delayed_work() ? ", which includes their delayed work" : "");
  } catch (const RunError&) {
    return "";
  }

  Json failed(const RunRecord& run, const std::string& note) {
    if (session_.replay.empty() && run.failure->process == test_.processes.size()) inspection_.inspect(run.schedule);
    const std::string saved = session_.replay.empty() ? test_.file + ".json" : session_.replay,
                      timeline = test_.file + ".html";
    std::error_code error;
    if (const auto folder = std::filesystem::path(timeline).parent_path();
        std::filesystem::create_directories(folder, error))
      write_output(folder / ".gitignore", FileKind::irreplaceable,
                   "# Saved failures hold the data of tests. To commit one: git add --force\n*\n");
    const std::string file = saved_failure_text(test_, subject_.locks, run.schedule,
                                                saved_steps(test_, subject_.locks, run), secrets_of(run));
    std::optional<std::string> unsaved = write_output(timeline, FileKind::html, session_.page_of(file, saved));
    if (!unsaved && session_.replay.empty()) unsaved = write_output(saved, FileKind::application_failure, file);
    if (session_.replay.empty())
      if (const std::string problem = replay_problem(run, unsaved ? std::nullopt : std::optional(saved));
          !problem.empty()) {
        if (!unsaved) std::filesystem::remove(saved, error);
        return verdict("error",
                       fmt::format("No verdict: a run failed, but its replay differs. {}\n\nThe run that failed:\n{}",
                                   problem, failure_report(test_, run)));
      }
    const auto command = [&](const std::string& text) {
      return boost::replace_all_copy(text, "{}", shell_word(saved));
    };
    renew_budget();
    const Cause cause = session_.replay.empty() ? cause_of(subject_, run, within_budget(Cache::used)) : Cause();
    std::string caveat = session_.replay.empty() ? duration_caveat(run) : "";
    for (const std::string& hint : run.hints) caveat += hint + '\n';
    std::string report = failure_report(test_, run, caveat, cause) + note;
    report += unsaved ? "Not saved: " + *unsaved + '\n'
                      : fmt::format("Timeline  {}\nReplay    {}\n", timeline, command(test_.replay_command));
    Json result = verdict("failed", "");
    if (session_.start_redis) {
      const std::string words = confirm(run, result);
      result["confirmation"] = words;
      report += words;
    } else if (!unsaved && run.count(Step::Kind::command) > 0) {
      report += "Confirm   " + command(test_.confirm_command) + '\n';
    }
    result.update({{"report", report}, {"saved", saved}, {"timeline", timeline}});
    return result;
  }

  std::string confirm(const RunRecord& simulated, Json& result) const try {
    const std::unique_ptr<RealRedis> server = session_.start_redis();
    const RunRecord real = subject_.replay(
        simulated.schedule, {.cache = Cache::unused, .should_stop = session_.is_interrupted, .real = server.get()});
    // Obligations are judged on the model's keys, which stand for the real ones only if all replies agree.
    const bool is_same = real.failure && real.failure->is_like(*simulated.failure) &&
                         (real.failure->kind != Failure::Kind::obligation || real.difference.empty());
    result["confirmed"] = is_same;
    return fmt::format("{} on a real {}. Time, network and faults were simulated.\n{}",
                       is_same ? "Confirmed: the same failure" : "Differs: not this failure", server->product(),
                       real.difference.empty() ? "" : "Its first reply that differs: " + real.difference + ".\n");
  } catch (const RunError& error) {
    return fmt::format("Not confirmed: {}\n", error.what());
  }

  const Session& session_;
  RepeatedSetups setups_;
  double setup_seconds_, uncounted_seconds_ = 0;  // the budget is for the search
  Stopwatch stopwatch_;
  Test test_;
  Adapter adapter_;
  Subject subject_{test_, adapter_};
  Inspection inspection_{subject_, unlimited(Cache::used)};
  Coverage coverage_;
};

}  // namespace

std::vector<Json> run_session(const Session& session) {
  std::vector<Json> results;
  const auto add = [&](Json result) -> std::optional<Json> {
    if (session.is_interrupted()) return std::nullopt;
    result["report"] = printable(result["report"].get<std::string>());
    session.out << compact_text(result) << '\n' << std::flush;
    return results.emplace_back(result);
  };
  const auto add_error = [&](const RunError& error) {
    return add({{"outcome", "error"},
                {"report", error.what()},
                {"complete", false},
                {"runs", 0},
                {"digest", ""},
                {"warnings", Json::array()}});
  };
  Adapter adapter{session.command};
  const Stopwatch stopwatch;
  double in_searches = 0;
  try {
    run_setup(adapter, session, [&](const Json& action, const RunRecord& so_far, const auto& save) {
      try {
        const FirstSetup setup{so_far, results, stopwatch.seconds() - in_searches};
        Json result = Exploration(session, action, save(), setup).result();
        in_searches = stopwatch.seconds() - setup.seconds;
        return add(std::move(result));
      } catch (const RunError& error) {
        return add_error(error);
      }
    });
  } catch (const RunError& error) {
    add_error(error);
  }
  return results;
}

}  // namespace lockstep::application
