#include "extras/application/run.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <utility>

#include "algorithms/command/child/protocol.hpp"
#include "extras/application/connections.hpp"
#include "extras/application/idle_time.hpp"
#include "extras/application/narration.hpp"
#include "extras/application/recorders.hpp"
#include "sim/kernel/assert.hpp"
#include "sim/kernel/lock_error.hpp"
#include "sim/kernel/random.hpp"

namespace lockstep::application {
namespace {

class Runner {
 public:
  Runner(const Test& test, const Schedule& schedule, Adapter& adapter, const RunSettings& settings)
      : test_(test),
        settings_(settings),
        inherits_sockets_(adapter.forks),
        run_(test, schedule, settings),
        conversations_(adapter, settings.cache),
        connections_(run_, std::bind_front(&Runner::deliver, this)),
        recorders_(run_, std::bind_front(&Runner::deliver, this)),
        processes_(test.processes.size() + 1) {
    for (std::size_t i = 0; i < processes_.size(); ++i) processes_[i].number = i;
  }

  RunRecord run() {
    // Apart by a little, so that a third request fits between any two.
    for (std::size_t i = 0; i < test_.processes.size(); ++i)
      start_after(processes_[i], run_.schedule.starts[i] + static_cast<int>(i) * 10us);
    try {
      run_to_the_end();
    } catch (const RunError&) {
      let_setup_clean_up();
      throw;
    }
    let_setup_clean_up();
    record_.end = now();
    record_.calm_from = std::max(calm_from_, last_exit_);
    for (const ProcessState& process : processes_)
      if (process.life && process.life->wake != never && !connections_.awaits_reply(process))
        record_.unfinished_sleeps.push_back({{process.number}, process.life->wake, none, process.life->wake_place});
    if (!is_over() && test_.has_check) run_check();
    connections_.redis().finish();
    connections_.postgres().finish();
    return std::move(record_);
  }

 private:
  using Side = Point::Side;
  using Restarts = RunSettings::Restarts;

  /// What the inspected process leaves to the final check.
  struct Memory {
    std::size_t conversation = 0;
    std::vector<std::size_t> idle_connections;
  };

  Duration now() const { return run_.now(); }
  bool is_over() const { return record_.failure || record_.is_cut_short; }
  bool is_check(const ProcessState& process) const { return run_.is_check(process.number); }
  bool is_daemon(const ProcessState& process) const {
    return !is_check(process) && test_.processes[process.number].is_daemon;
  }

  // The run

  /// Daemons are stopped between two requests, if they leave a gap within a second.
  void run_to_the_end() {
    while (!is_over()) {
      ProcessState* awaited = nullptr;
      bool has_daemon = false;
      for (ProcessState& process : processes_) {
        if (!process.life && !process.is_due) continue;
        has_daemon |= is_daemon(process);
        if (!is_daemon(process) && awaited == nullptr) awaited = &process;
      }
      if (awaited == nullptr && !has_daemon && !run_.has_messages_in_flight() && !connections_.postgres().is_busy())
        return;
      const Duration limit = awaited != nullptr ? calm_from_ + test_.timeout
                             : has_daemon       ? std::max(calm_from_, last_exit_) +
                                                test_.duration_of_daemons(record_.schedule.fault_count() > 0) +
                                                (run_.has_messages_in_flight() ? 1s : 0s)
                                          : never;
      if (settings_.skips_from && limit != never && now() >= settings_.exact_until)
        skip_idle_time(limit, *settings_.skips_from);
      if (now() > limit || !run_.simulator.step(TrueTime(limit))) {
        if (now() < limit) run_.simulator.run_until(TrueTime(limit));
        if (awaited != nullptr) report_stuck(*awaited);
        return;
      }
      record_.is_cut_short |= record_.steps.size() + timers_ > settings_.most_steps + aborted_after_.value_or(0) ||
                              (!aborted_after_ && settings_.should_stop());
    }
  }

  /// A setup that is killed would leave the files that its fixtures have changed. Each finalizer may be stopped too.
  void let_setup_clean_up() {
    constexpr int aborts_max = 10;
    if (!cleans_up_) return;
    const auto outcome = std::pair(record_.failure, record_.is_cut_short);
    ProcessState& setup = processes_.front();
    for (int i = 0; i < aborts_max && setup.life && conversations_.has_child(); ++i) try {
        record_.failure.reset();
        record_.is_cut_short = false;
        aborted_after_ = record_.steps.size();
        timers_ = 0;
        calm_from_ = now();
        setup.life->actions.pending.clear();
        setup.life->inbox.push_front({R"("event":"abort")"});
        go_on(setup);
        run_to_the_end();
      } catch (const RunError&) {
        continue;  // the first error is the one to report
      }
    std::tie(record_.failure, record_.is_cut_short) = outcome;
  }

  void skip_idle_time(Duration limit, Duration from) {
    if (processes_.back().starts > 0 || (now() >= calm_from_ && now() < calm_from_ + from)) return;
    if (const auto change = changes_.lower_bound(now()); change != changes_.end()) limit = std::min(limit, *change);
    const Duration skip = idle_time_.skippable(record_, now(), limit, !run_.has_messages_in_flight());
    if (skip == 0ns) return;
    record_.has_skipped = true;
    skipped_to_ = now() + skip;
    for (ProcessState& process : processes_)
      run_.at(skipped_to_ + static_cast<int>(process.number) * 10us, [this, &process] { go_on(process); });
  }

  void report_stuck(ProcessState& process) {
    Failure failure{Failure::Kind::stuck, process.number, ""};
    for (const Json& action : ask(process, R"("event":"stuck")").value("actions", Json::array()))
      if (action.at("do") == "fail") {
        failure.place = action.value("at", "");
        failure.traceback = action.value("traceback", "");
      }
    record_.failure = failure;
    run_.note(
        {.kind = Step::Kind::failure, .process = process.number, .text = "has not ended", .place = failure.place});
  }

  /// At a round time, so that the cache has the answers for many runs.
  void run_check() {
    bool had_daemon = false;
    for (ProcessState& process : processes_)
      if (process.life) {
        had_daemon = true;
        keep_memory(process);
        end_life(process);
      }
    run_to_the_end();
    if (settings_.inspected < test_.processes.size() && !memory_) return;  // it has crashed
    if (settings_.varies_check) connections_.redis().vary_statistics();
    start_after(processes_.back(), had_daemon ? 0ns : jitter - now() % jitter);
    run_to_the_end();
  }

  // Processes

  void start_after(ProcessState& process, Duration wait) {
    process.is_due = true;
    calm_from_ = std::max(calm_from_, now() + wait);
    changes_.insert(now() + wait);
    run_.at(now() + wait, [this, &process] { start(process); });
  }

  void start(ProcessState& process) {
    SIM_ASSERT(process.is_due && !process.life, "a process has one life at a time");
    connections_.redis().advance();
    const std::string name = run_.name_of(process.number);
    const std::size_t restarts = process.starts++;
    process.is_due = false;
    const bool has_memory = is_check(process) && memory_;
    // A new identity may cost a whole setup, which a restart that the test lacks is not worth.
    const std::size_t identity = restarts > 0 && test_.processes[process.number].restarts ? restarts : 0;
    process.life = Life{.conversation = has_memory ? memory_->conversation : conversations_.add(name, identity)};
    process.life->last_heard[0] = {record_.steps.size()};
    run_.note({.kind = Step::Kind::start,
               .process = process.number,
               .text = restarts > 0 ? "restarts" : "starts",
               .causes = run_.last_step_of(process.number)});
    const std::uint64_t seed = run_.seed_of(process.number, restarts);
    if (has_memory) {
      for (const std::size_t connection : memory_->idle_connections) connections_.reopen(process, connection);
      process.life->inbox.push_back({fmt::format(R"("event":"check","seed":{})", seed)});
      return go_on(process);
    }
    if (inherits_sockets_) connections_.inherit(process);
    process.life->inbox.push_back({fmt::format(
        R"("event":"start","role":"{}","name":{},"seed":{},"group":{},"nodes":[{{"host":"lockstep","port":6379}}]{}{})",
        settings_.explore   ? "setup"
        : is_check(process) ? "check"
                            : "process",
        protocol::json_of_text(name), seed, is_check(process) ? 0 : test_.processes[process.number].group,
        settings_.inspected == process.number && is_check(process) ? R"(,"inspect":true)" : "",
        restarts > 0 && settings_.restarts == Restarts::as_declared ? fmt::format(R"(,"restarts":{})", restarts)
                                                                    : "")});
    go_on(process);
  }

  /// Its connections close as in any run, and open again for the final check.
  void keep_memory(const ProcessState& process) {
    if (process.number != settings_.inspected || is_check(process)) return;
    memory_ = {process.life->conversation, connections_.idle_of(process)};
  }

  /// What it has sent still arrives.
  void end_life(ProcessState& process) {
    connections_.hang_up(process);
    process.life.reset();
  }

  Json ask(ProcessState& process, const std::string& event) {
    const std::string fields = fmt::format(R"({},"monotonic_us":{},"wall_us":{})", event,
                                           (test_.initial.length + now()) / 1us, run_.wall() / 1us);
    record_.digest = random::mix(record_.digest ^ random::hash(fields));
    return conversations_.answer(process.life->conversation, fields);
  }

  void tell(ProcessState& process, const std::string& event) {
    Life& life = *process.life;
    Json answer = ask(process, event);
    cleans_up_ |= settings_.explore && answer.value("cleans_up", false);
    life.actions.add(answer);
    const Json wake_us = answer.value("wake_us", Json());
    const Duration wake = wake_us.is_number() && wake_us < protocol::forever
                              ? static_cast<std::int64_t>(std::ceil(wake_us.get<double>())) * 1us - test_.initial.length
                              : never;
    life.wake_place = answer.value("wake_at", "");
    if (std::exchange(life.wake, wake) != wake && wake != never) run_.at(wake, [this, &process] { go_on(process); });
  }

  /// Until it waits. After a pause it reads what has arrived before it looks at its timers.
  void go_on(ProcessState& process) {
    while (process.life && !process.life->is_paused && !is_over() && now() >= skipped_to_) {
      Life& life = *process.life;
      if (!life.actions.pending.empty()) {
        act(process);
      } else if (!life.inbox.empty()) {
        read_inbox(process);
      } else if (std::max(life.wake, life.timers_from) > now()) {
        return;
      } else if (!std::exchange(life.is_timer_visited, true)) {
        visit(process,
              {{process.number, Side::waking, "sleep", ++process.counts["sleep"]}, now(), none, life.wake_place});
      } else {
        life.is_timer_visited = false;
        record_.is_cut_short |= ++timers_ > steps_max;
        tell(process, R"("event":"timer")");
      }
    }
  }

  void read_inbox(ProcessState& process) {
    Life& life = *process.life;
    if (ProcessEvent& next = life.inbox.front(); next.step != none && !std::exchange(next.is_visited, true))
      return visit(process, Side::after, next.step);
    ProcessEvent event = std::move(life.inbox.front());
    life.inbox.pop_front();
    if (event.socket >= 0 && !life.connections.contains(event.socket)) return;
    if (event.step != none) {
      const std::vector<std::size_t>& causes = record_.steps[event.step].causes;
      std::vector<std::size_t>& heard = life.last_heard[record_.steps[event.step].thread];
      std::erase_if(heard, [&](std::size_t step) { return std::count(causes.begin(), causes.end(), step) > 0; });
      heard.push_back(event.continuation != none ? event.continuation : event.step);
      if (event.socket >= 0 && !connections_.read_reply(process, event)) return;
    }
    tell(process, event.fields);
  }

  void deliver(ProcessState& process, std::size_t starts, ProcessEvent event, Duration delay) {
    run_.in_flight_until(now() + run_.latency_of(process.number) + delay,
                         [this, &process, starts, event = std::move(event)] {
                           if (!process.is_in_life(starts)) return;
                           process.life->inbox.push_back(event);
                           go_on(process);
                         });
  }

  void act(ProcessState& process) {
    Life& life = *process.life;
    if (ProcessAction& next = life.actions.pending.front(); next.is_request() && next.step == none) {
      add_request(process, next);
      return visit(process, Side::before, next.step);
    }
    const ProcessAction action = std::move(life.actions.pending.front());
    life.actions.pending.pop_front();
    const Json& fields = action.fields;
    for (const std::string hint : fields.value("hints", Json::array())) record_.hints.insert(printable(hint));
    if (action.is_request()) {
      record_.steps[action.step].sent = now();
      record_.steps[action.step].sent_after = record_.order.size();
      if (action.kind == "write") connections_.send(process, action);
      if (action.kind == "write" ? run_.planned(Fault::Kind::delay, Side::during, action.step).has_value()
                                 : recorders_.call(process, action))
        visit(process, Side::during, action.step);
    } else if (action.kind == "connect") {
      connections_.connect(process, fields);
    } else if (action.kind == "close") {
      connections_.close(process, fields);
    } else if (action.kind == "response") {
      recorders_.note_response(process, fields);
      record_.secrets.add_from_text(fields.value("details", ""));
    } else if (action.kind == "assertion") {
      record_.assertions.push_back({fields.at("at"), fields.at("values"), fields.at("reads")});
    } else if (action.kind == "hint") {
      record_.hints.insert(printable(fields.value("text", "")));
    } else if (action.kind == "exit" || (action.kind == "fail" && settings_.restarts != Restarts::as_declared)) {
      run_.note({.kind = Step::Kind::exit,
                 .process = process.number,
                 .text = "ends",
                 .causes = run_.last_step_of(process.number)});
      record_.has_ignored_failure |= action.kind == "fail";
      if (!is_daemon(process)) last_exit_ = now();
      life.actions.pending.clear();
      keep_memory(process);
      end_life(process);
    } else if (action.kind == "fail") {
      if (record_.declined_tls.contains(process.number) && record_.strikes.empty())
        throw RunError(record_.steps[record_.declined_tls[process.number]].place +
                       ": the test's PostgreSQL has no TLS. Turn it off, as with sslmode=disable. " +
                       fields.value("message", ""));
      record_.failure = {Failure::Kind::error, process.number, printable(fields.at("message").get<std::string>()),
                         fields.value("at", ""), printable(fields.value("traceback", ""))};
      run_.note({.kind = Step::Kind::failure,
                 .process = process.number,
                 .text = record_.failure->message,
                 .place = record_.failure->place});
    } else if (action.kind == "explore" && settings_.explore) {
      explore(process, fields);
    } else {
      throw RunError("the adapter has sent the unknown action " + quote(action.kind));
    }
  }

  void add_request(ProcessState& process, ProcessAction& action) {
    const std::int64_t thread = action.fields.value("thread", std::int64_t{0});
    action.step = record_.steps.size();
    Step step{.process = process.number, .place = action.fields.value("at", ""), .thread = thread};
    action.kind == "write" ? connections_.describe(process, action, step) : Recorders::describe(action, step);
    step.content = random::hash_of_parts({step.sql, action.fields.value("value", "")});
    for (const Command& command : action.commands)
      for (const std::string& word : command) step.content = random::mix(step.content) + random::hash(word);
    step.nth = ++process.counts[step.name];
    auto& last_heard = process.life->last_heard;
    // A new thread may know all that the others do.
    if (!last_heard.contains(thread)) {
      std::set<std::size_t> heard;
      for (const auto& other : last_heard) heard.insert(other.second.begin(), other.second.end());
      last_heard[thread].assign(heard.size() > 16 ? std::prev(heard.end(), 16) : heard.begin(), heard.end());
    }
    step.causes = last_heard[thread];
    record_.digest = random::mix(record_.digest ^ random::hash(step.text));
    record_.steps.push_back(std::move(step));
  }

  void explore(ProcessState& process, const Json& action) {
    const auto save = [&] {
      InitialData initial{.effects = recorders_.effects(), .length = (now() / 1ms + 1) * 1ms};
      for (const auto& entry : process.life->connections) initial.open_sockets.push_back(entry.first);
      connections_.redis().save(initial);
      connections_.postgres().save(initial);
      return initial;
    };
    if (const std::optional<Json> result = settings_.explore(action, record_, save))
      process.life->inbox.push_back({R"("event":"explored","result":)" + compact_text(*result)});
    else
      record_.is_cut_short = true;
  }

  // Faults

  void visit(ProcessState& process, Side side, std::size_t step) {
    if (record_.steps[step].is_request())
      visit(process, {run_.point_of(side, step), now(), step, record_.steps[step].place});
  }

  void visit(ProcessState& process, const Visit& visit) {
    if (is_check(process)) return;
    record_.visits.push_back(visit);
    for (const Fault& fault : run_.schedule.faults)
      if (fault.point == visit.point && process.life &&
          (!process.life->is_paused || (fault.kind != Fault::Kind::pause && fault.kind != Fault::Kind::crash)))
        strike(process, fault);
  }

  /// The faults of a request take effect where that is sent or answered.
  void strike(ProcessState& process, const Fault& fault) {
    record_.schedule.faults.push_back(fault);
    record_.strikes.push_back(record_.visits.size() - 1);
    if (fault.kind == Fault::Kind::delay) return;
    calm_from_ = std::max(calm_from_, now() + fault.length);
    changes_.insert(now() + fault.length);
    Step& step = run_.note({.kind = Step::Kind::fault,
                            .process = process.number,
                            .name = std::string(name_of(fault.kind)),
                            .nth = record_.strikes.size() - 1,
                            .causes = run_.last_step_of(process.number)});
    if (fault.kind == Fault::Kind::crash) {
      end_life(process);
      if (test_.processes[process.number].restarts || settings_.restarts != Restarts::as_declared)
        start_after(process, fault.length);
      if (settings_.restarts == Restarts::all) run_.at(now() + fault.length, [this] { restart_ended(); });
    } else if (fault.kind == Fault::Kind::pause) {
      process.life->is_paused = true;
      run_.at(now() + fault.length, [this, &process] { resume(process); });
    } else if (fault.kind == Fault::Kind::data_loss) {
      step.accesses = connections_.redis().lose_data();
      connections_.reset_all_to(connections_.redis());
    }
  }

  void restart_ended() {
    for (std::size_t i = 0; i < test_.processes.size(); ++i)
      if (!processes_[i].life && !processes_[i].is_due) start_after(processes_[i], static_cast<int>(i + 1) * 10us);
  }

  void resume(ProcessState& process) {
    SIM_ASSERT(process.life && process.life->is_paused, "no process ends or is stopped during its pause");
    Life& life = *process.life;
    life.is_paused = false;
    run_.note({.kind = Step::Kind::resume, .process = process.number, .text = "resumes"});
    // The adapter has started the timeout of a request that is sent only now. Its reply goes first.
    if (!life.actions.pending.empty()) {
      life.timers_from = now() + 2 * latency + 1us;
      for (const ProcessAction& action : life.actions.pending)
        if (action.step != none)
          life.timers_from += run_.planned(Fault::Kind::delay, Side::before, action.step).value_or(0ns);
      run_.at(life.timers_from, [this, &process] { go_on(process); });
    }
    go_on(process);
  }

  const Test& test_;
  const RunSettings& settings_;
  bool inherits_sockets_;
  RunContext run_;
  RunRecord& record_ = run_.record;
  Conversations conversations_;
  Connections connections_;
  Recorders recorders_;
  std::vector<ProcessState> processes_;  // never resized: tasks refer to them
  std::optional<Memory> memory_;
  std::size_t timers_ = 0;
  bool cleans_up_ = false;                    // the setup knows the event `abort`
  std::optional<std::size_t> aborted_after_;  // steps
  Duration calm_from_{0};                     // all have started, and no fault lasts
  Duration last_exit_{0};
  IdleTime idle_time_;
  Duration skipped_to_{0};
  std::set<Duration> changes_;  // the starts and the ends of faults, which no skip passes
};

}  // namespace

RunRecord run_test(const Test& test, const Schedule& schedule, Adapter& adapter, const RunSettings& settings) {
  try {
    return Runner(test, schedule, adapter, settings).run();
  } catch (const std::filesystem::filesystem_error& error) {
    throw RunError(error.what());
  } catch (const Json::exception& error) {
    throw RunError(fmt::format("the adapter does not match this version of Lockstep: {}", error.what()));
  }
}

}  // namespace lockstep::application
