#include "sim/application/session.hpp"

#include <algorithm>
#include <atomic>
#include <boost/algorithm/string/replace.hpp>
#include <filesystem>
#include <ostream>

#include "sim/application/inspection.hpp"
#include "sim/application/leases.hpp"
#include "sim/application/masking.hpp"
#include "sim/application/narration.hpp"
#include "sim/application/report.hpp"
#include "sim/application/saved_failure.hpp"
#include "sim/kernel/lock_error.hpp"
#include "sim/kernel/phrases.hpp"
#include "sim/report/progress.hpp"
#include "sim/scenario/variation.hpp"

namespace lockstep::application {
namespace {

using Cache = Conversations::Cache;
constexpr Duration usual_budget = 30s, longest_usual_budget = 5min;

/// A replay may stand in a debugger.
std::chrono::seconds patience_of(const Session& session) { return session.replay.empty() ? 60s : 24h; }

void run_setup(Adapter& adapter, const Session& session, decltype(RunSettings::explore) explore) {
  Test setup;
  setup.processes = {{.name = "setup"}};
  setup.timeout = 24h;
  const RunRecord run = run_test(setup, setup.plain_schedule(), adapter,
                                 {.cache = Cache::unused,
                                  .should_stop = session.is_interrupted,
                                  .explore = std::move(explore),
                                  .postgres = session.postgres});
  if (run.failure)
    throw RunError(
        fmt::format("the test's setup {}\n{}",
                    run.failure->kind == Failure::Kind::stuck ? "does not end" : "failed: " + run.failure->message,
                    run.failure->traceback));
  if (run.is_cut_short && run.steps.size() > steps_max)
    throw RunError(fmt::format("the test's setup has over {} commands", steps_max));
}

/// One call of `explore`.
class Exploration {
 public:
  Exploration(const Session& session, const Json& action, const InitialData& initial, const std::vector<Json>& earlier)
      : session_(session),
        earlier_(earlier),
        test_(read_test(action)),
        adapter_{session.command, patience_of(session)} {
    test_.initial = initial;
    if (action.value("draws_identity", false))
      adapter_.forks = [this](const std::string& identity) { return forks_as(identity); };
    else if (action.contains("forks"))
      adapter_.forks = [path = action["forks"].get<std::string>()](const std::string&) { return path; };
  }

  Json result() { return session_.replay.empty() ? explore() : replay(); }

 private:
  /// Repeats the setup up to this call.
  std::string forks_as(const std::string& identity) {
    std::unique_lock guard(mutex_);
    OwnSetup& own = own_setups_[identity];
    guard.unlock();
    const std::lock_guard starting(own.mutex);
    if (!own.path.empty()) return own.path;
    own.adapter.command = fmt::format("export LOCKSTEP_IMPORT_AS={}; {}", shell_word(identity), session_.command);
    std::size_t calls = 0;
    const Stopwatch stopwatch;
    run_setup(own.adapter, session_, [&](const Json& action, const auto&) -> std::optional<Json> {
      if (calls < earlier_.size()) return earlier_[calls++];
      own.path = action.at("forks");
      return std::nullopt;
    });
    seconds_in_setups_ += stopwatch.seconds();
    return own.path;
  }

  /// To wait for a lock's expiry is not to be stuck.
  void set_locks(const SeenLocks& locks) {
    subject_.locks = locks;
    if (!test_.has_own_timeout) test_.timeout = std::max(test_.timeout, 2 * test_.lease);
    for (const auto& entry : locks)
      if (!test_.has_own_timeout) test_.timeout = std::max(test_.timeout, 2 * entry.second.time_to_expiry());
  }

  Duration budget(bool has_all_single_faults) const {
    return test_.budget.value_or(has_all_single_faults ? usual_budget : longest_usual_budget);
  }
  bool is_spent(Duration budget) const {
    return session_.is_interrupted() ||
           stopwatch_.seconds() - seconds_in_setups_ > std::chrono::duration<double>(budget).count();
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
    set_locks(saved.lacks_keys ? locks_in(test_, subject_.run(test_.plain_schedule(), unlimited(Cache::unused)))
                               : saved.locks);
    const RunRecord run = subject_.run(saved.schedule, unlimited(Cache::unused));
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
  std::optional<RunRecord> saved_failure() const {
    std::error_code error;
    if (!std::filesystem::exists(test_.file + ".json", error)) return std::nullopt;
    const SavedFailure saved = read_saved_failure(test_.file + ".json", test_);
    if (!saved.misfit.empty() || !subject_.admits(saved.schedule)) return std::nullopt;
    RunRecord run = subject_.run(saved.schedule, within_budget(Cache::compared));
    if (!run.failure || !subject_.admits(run)) return std::nullopt;
    return run;
  }

  Json explore() {
    const Schedule schedule = test_.plain_schedule();
    RunRecord plain = subject_.run(schedule, within_budget(Cache::compared));
    test_.lease = lease_of(test_, plain);
    set_locks(locks_in(test_, plain));
    if (!plain.is_cut_short) plain = subject_.run(schedule, within_budget(Cache::compared));
    if (plain.failure && plain.failure->kind != Failure::Kind::obligation) return failed(plain, "");
    require_substance(plain);
    inspection_.inspect(schedule);
    if (std::optional<RunRecord> again = saved_failure())
      return failed(shrink(subject_, std::move(*again), within_budget(Cache::used)),
                    "This is the saved failure, which is tried first.\n");

    Progress progress(session_.err, session_.shows_progress, 1, "runs");
    progress.end_after(std::chrono::duration<double>(budget(true)).count());
    std::optional<RunRecord> found =
        search(subject_, plain,
               {session_.jobs, [this](bool has_all_single_faults) { return is_spent(budget(has_all_single_faults)); },
                [&progress](std::uint64_t runs, std::size_t queued) { progress.show(runs, runs + queued, ""); }},
               coverage_);
    if (found) return failed(shrink(subject_, std::move(*found), within_budget(Cache::used)), "");

    const bool has_verdict = coverage_.is_complete[Coverage::single];
    if (has_verdict) {
      require_progress(plain);
      for (const Schedule& sample : coverage_.samples) inspection_.inspect(sample);
    }
    const std::string limit =
        coverage_.all_runs() >= test_.max_runs ? test_.option_name("max_runs")
        : is_spent(budget(has_verdict))
            ? (test_.budget ? "the budget of " + length_text(*test_.budget) : "the default budget")
            : "the limit on a run's steps";
    const std::string runs = counted(coverage_.all_runs(), "run");
    const std::string answer =
        !has_verdict
            ? fmt::format("No verdict: {} ended the search after {}, before each single fault was tried.", limit, runs)
        : coverage_.is_all_complete() ? fmt::format("No failure in {}, which are all that were planned.", runs)
                                      : fmt::format("No failure in {}, but {} ended the search.", runs, limit);
    Json result = verdict(has_verdict ? "passed" : "error",
                          answer + coverage_report(subject_, plain, coverage_, inspection_.unseen()));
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
    const RunRecord again = Subject{test_, adapter_, saved.lacks_keys ? subject_.locks : saved.locks}.run(
        saved.schedule, unlimited(Cache::compared));
    if (!again.failure) return "It does not fail.";
    return again.failure->is_like(*run.failure) ? "" : "It fails in another way: " + headline_of(test_, again);
  } catch (const RunError& error) {
    return error.what();
  }

  /// The final check may miss only what a daemon was still going to do, and a fault may only have prolonged the run.
  std::string duration_caveat(const RunRecord& run) try {
    if (!test_.has_daemon()) return "";
    Test longer = test_;
    const Duration duration = test_.duration_of_daemons(run.schedule.fault_count() > 0);
    longer.has_own_duration = true;
    if (run.failure->process != test_.processes.size()) {
      if (run.end <= test_.duration || run.schedule.fault_count() == 0) return "";
      longer.duration = std::chrono::ceil<std::chrono::seconds>(run.end + test_.duration);
      const RunRecord calm = run_test(longer, test_.plain_schedule(), adapter_, within_budget(Cache::used));
      if (!calm.failure || !calm.failure->is_like(*run.failure)) return "";
      return fmt::format("With a duration of {}, that line also fails without any fault.\n",
                         length_text(longer.duration));
    }
    longer.duration = duration + std::max<Duration>(subject_.longest(Fault::Kind::crash), 1min);
    const RunRecord again = run_test(longer, run.schedule, adapter_, within_budget(Cache::used));
    if (again.failure || again.is_cut_short) return "";
    return fmt::format("Daemons were stopped after the duration of {}. With a duration of {}, this schedule passes.\n",
                       length_text(duration), length_text(longer.duration));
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
      session_.write_file(folder / ".gitignore",
                          "# Saved failures hold the data of tests. To commit one: git add --force\n*\n");
    const std::string file = saved_failure_text(test_, subject_.locks, run.schedule,
                                                saved_steps(test_, subject_.locks, run), secrets_of(run));
    std::optional<std::string> unsaved = session_.write_file(timeline, session_.page_of(file, saved));
    if (!unsaved && session_.replay.empty()) unsaved = session_.write_file(saved, file);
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
    const Cause cause = session_.replay.empty() ? cause_of(subject_, run, within_budget(Cache::used)) : Cause();
    std::string report = failure_report(test_, run, session_.replay.empty() ? duration_caveat(run) : "", cause) + note;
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
    const RunRecord real = subject_.run(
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

  struct OwnSetup {
    std::mutex mutex;
    Adapter adapter;
    std::string path;
  };

  const Session& session_;
  const std::vector<Json>& earlier_;
  Stopwatch stopwatch_;
  std::atomic<double> seconds_in_setups_ = 0;  // the budget is for the search
  Test test_;
  Adapter adapter_;
  Subject subject_{test_, adapter_};
  Inspection inspection_{subject_, unlimited(Cache::used)};
  Coverage coverage_;
  std::mutex mutex_;
  std::map<std::string, OwnSetup> own_setups_;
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
  Adapter adapter{session.command, patience_of(session)};
  try {
    run_setup(adapter, session, [&](const Json& action, const auto& save) {
      try {
        return add(Exploration(session, action, save(), results).result());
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
