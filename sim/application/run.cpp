#include "sim/application/run.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <utility>

#include "sim/application/actions.hpp"
#include "sim/application/effects.hpp"
#include "sim/application/narration.hpp"
#include "sim/child/protocol.hpp"
#include "sim/kernel/lock_error.hpp"
#include "sim/kernel/random.hpp"

namespace lockstep::application {
namespace {

class Runner {
 public:
  Runner(const Test& test, const Schedule& schedule, Adapter& adapter, const RunSettings& settings)
      : test_(test),
        schedule_(schedule),
        settings_(settings),
        inherits_sockets_(adapter.forks),
        conversations_(adapter, settings.cache),
        redis_(simulator_, test.initial, settings.real),
        effects_(test.initial.effects),
        processes_(test.processes.size() + 1),
        record_{.schedule = {schedule.seed, schedule.starts, {}}} {
    for (std::size_t i = 0; i < processes_.size(); ++i) processes_[i].number = i;
  }

  RunRecord run() {
    // Apart by a little, so that a third request fits between any two.
    for (std::size_t i = 0; i < test_.processes.size(); ++i)
      start_after(processes_[i], schedule_.starts[i] + static_cast<int>(i) * 10us);
    run_to_the_end();
    record_.end = now();
    for (const Process& process : processes_)
      if (process.life && process.life->wake != never && !awaits_redis(process))
        record_.unfinished_sleeps.push_back({{process.number}, process.life->wake, none, process.life->wake_place});
    if (!is_over() && test_.has_check) run_check();
    for (const auto& [deadline, key] : redis_.deadlines())
      note({.kind = Step::Kind::expiry, .accesses = {{key, true, true, false, true}}}).at = deadline;
    record_.difference = redis_.difference();
    return std::move(record_);
  }

 private:
  using Side = Point::Side;

  struct Event {
    std::string fields;
    std::int64_t socket = -1;
    std::size_t step = none;  // that it answers
    std::int64_t thread = 0;
    bool is_visited = false;
  };
  /// From a start to an exit or crash.
  struct Life {
    std::size_t conversation = 0;
    bool is_paused = false, is_timer_visited = false, has_lost_connection = false;
    std::deque<Event> inbox{};
    ActionQueue actions{};
    std::map<std::int64_t, std::uint64_t> connections{};            // by socket
    std::map<std::int64_t, std::vector<std::size_t>> last_heard{};  // by thread: the steps whose replies it has
    Duration wake = never, timers_from{0};
    std::string wake_place{};
  };
  struct Process {
    std::size_t number = 0, starts = 0;
    bool is_due = false;
    std::optional<Life> life;
    std::map<std::string, std::size_t> counts;
    std::vector<std::size_t> last_step;
  };
  struct Link {
    Process* process = nullptr;
    std::size_t starts = 0;
    std::int64_t socket = 0;
    Duration busy_until{0};
    std::size_t last_step = none;
    std::deque<Event> unanswered{};
    bool is_awaited = false;  // the process has not read the reply to its last request
  };
  /// What the inspected process leaves to the final check.
  struct Memory {
    std::size_t conversation = 0;
    std::map<std::int64_t, ObservedRedis::Mode> idle_sockets{};
  };

  Duration now() const { return simulator_.now().since_zero(); }
  bool is_over() const { return record_.failure || record_.is_cut_short; }
  bool is_check(const Process& process) const { return process.number == test_.processes.size(); }
  bool is_daemon(const Process& process) const {
    return !is_check(process) && test_.processes[process.number].is_daemon;
  }
  std::string name_of(const Process& process) const {
    return is_check(process) ? "check" : test_.processes[process.number].name;
  }

  /// Inspections are compared, so their clocks must agree although only some have to connect first.
  Duration latency_of(const Process& process) const {
    return is_check(process) && settings_.inspected != none ? 0ns : latency;
  }

  void at(Duration time, std::function<void()> task) {
    simulator_.post(TrueTime(std::max(time, now())), task_kind_, static_cast<std::uint32_t>(tasks_.size()));
    tasks_.push_back(std::move(task));
  }

  /// For messages, which the end of a run waits for.
  void in_flight_until(Duration time, std::function<void()> task) {
    ++in_flight_;
    at(time, [this, task = std::move(task)] {
      --in_flight_;
      task();
    });
  }

  Step& note(Step step) {
    step.sent = now();
    record_.steps.push_back(std::move(step));
    return take_effect(record_.steps.size() - 1);
  }

  void remark(const Process& process, std::string text, std::string error = "") {
    record_.remarks.push_back({.process = process.number,
                               .name = std::move(error),
                               .text = std::move(text),
                               .sent = now(),
                               .sent_after = record_.order.size()});
  }

  Step& take_effect(std::size_t index) {
    Step& step = record_.steps[index];
    step.at = now();
    record_.order.push_back(index);
    if (step.is_request()) processes_[step.process].last_step = {index};
    return step;
  }

  // The run

  /// Daemons are stopped between two requests, if they leave a gap within a second.
  void run_to_the_end() {
    while (!is_over()) {
      Process* awaited = nullptr;
      bool has_daemon = false;
      for (Process& process : processes_) {
        if (!process.life && !process.is_due) continue;
        has_daemon |= is_daemon(process);
        if (!is_daemon(process) && awaited == nullptr) awaited = &process;
      }
      if (awaited == nullptr && !has_daemon && in_flight_ == 0) return;
      const Duration limit = awaited != nullptr ? calm_from_ + test_.timeout
                             : has_daemon
                                 ? std::max(calm_from_, last_exit_) + test_.duration + (in_flight_ > 0 ? 1s : 0s)
                                 : never;
      if (now() > limit || !simulator_.step(TrueTime(limit))) {
        if (now() < limit) simulator_.run_until(TrueTime(limit));
        if (awaited != nullptr) report_stuck(*awaited);
        return;
      }
      record_.is_cut_short |= record_.steps.size() + timers_ > steps_max || settings_.should_stop();
    }
  }

  void report_stuck(Process& process) {
    Failure failure{Failure::Kind::stuck, process.number, ""};
    for (const Json& action : ask(process, R"("event":"stuck")").value("actions", Json::array()))
      if (action.at("do") == "fail") {
        failure.place = action.value("at", "");
        failure.traceback = action.value("traceback", "");
      }
    record_.failure = failure;
    note({.kind = Step::Kind::failure, .process = process.number, .text = "has not ended", .place = failure.place});
  }

  /// At a round time, so that the cache has the answers for many runs.
  void run_check() {
    bool had_daemon = false;
    for (Process& process : processes_)
      if (process.life) {
        had_daemon = true;
        keep_memory(process);
        end_life(process);
      }
    run_to_the_end();
    if (settings_.inspected < test_.processes.size() && !memory_) return;  // it has crashed
    if (settings_.varies_check) {
      const std::uint64_t spare = redis_.open();
      redis_.execute(spare, {{"PING"}});
      redis_.close(spare);
      redis_.open();
    }
    start_after(processes_.back(), had_daemon ? 0ns : jitter - now() % jitter);
    run_to_the_end();
  }

  // Processes

  void start_after(Process& process, Duration wait) {
    process.is_due = true;
    calm_from_ = std::max(calm_from_, now() + wait);
    at(now() + wait, [this, &process] { start(process); });
  }

  void start(Process& process) {
    advance_redis();
    const std::string name = name_of(process);
    const std::size_t restarts = process.starts++;
    process.is_due = false;
    const bool has_memory = is_check(process) && memory_;
    process.life = Life{.conversation = has_memory ? memory_->conversation : conversations_.add(name, restarts)};
    process.life->last_heard[0] = {record_.steps.size()};
    note({.kind = Step::Kind::start,
          .process = process.number,
          .text = restarts > 0 ? "restarts" : "starts",
          .causes = process.last_step});
    const std::uint64_t seed =
        random::hash(fmt::format("{} {} {}", is_check(process) ? std::uint64_t{settings_.varies_check} : schedule_.seed,
                                 name, restarts)) >>
        32;
    if (has_memory) {
      for (const auto& [socket, mode] : memory_->idle_sockets) add_link(process, socket, redis_.open(mode));
      process.life->inbox.push_back({fmt::format(R"("event":"check","seed":{})", seed)});
      return go_on(process);
    }
    if (inherits_sockets_)
      for (const std::int64_t socket : test_.initial.open_sockets) add_link(process, socket, redis_.open_like(socket));
    process.life->inbox.push_back({fmt::format(
        R"("event":"start","role":"{}","name":{},"seed":{},"group":{},"nodes":[{{"host":"lockstep","port":6379}}]{})",
        settings_.explore   ? "setup"
        : is_check(process) ? "check"
                            : "process",
        protocol::json_of_text(name), seed, is_check(process) ? 0 : test_.processes[process.number].group,
        settings_.inspected == process.number && is_check(process) ? R"(,"inspect":true)" : "")});
    go_on(process);
  }

  /// Its connections close as in any run, and open again for the final check. On one that still awaits a reply, the
  /// check's reply would be taken for that one.
  void keep_memory(const Process& process) {
    if (process.number != settings_.inspected || is_check(process)) return;
    memory_ = {process.life->conversation};
    for (const auto& [socket, connection] : process.life->connections)
      if (redis_.is_open(connection) && !links_.at(connection).is_awaited && process.life->actions.pending.empty())
        memory_->idle_sockets[socket] = redis_.mode_of(connection);
  }

  /// What it has sent still arrives.
  void end_life(Process& process) {
    for (const auto& [socket, connection] : process.life->connections) hang_up(connection);
    process.life.reset();
  }

  Json ask(Process& process, const std::string& event) {
    const std::string fields = fmt::format(R"({},"monotonic_us":{},"wall_us":{})", event,
                                           (test_.initial.length + now()) / 1us, redis_.wall_at(now()) / 1us);
    record_.digest = random::mix(record_.digest ^ random::hash(fields));
    return conversations_.answer(process.life->conversation, fields);
  }

  void tell(Process& process, const std::string& event) {
    Life& life = *process.life;
    Json answer = ask(process, event);
    life.actions.add(answer);
    const Json wake_us = answer.value("wake_us", Json());
    const Duration wake = wake_us.is_number() && wake_us < protocol::forever
                              ? static_cast<std::int64_t>(std::ceil(wake_us.get<double>())) * 1us - test_.initial.length
                              : never;
    life.wake_place = answer.value("wake_at", "");
    if (std::exchange(life.wake, wake) != wake && wake != never) at(wake, [this, &process] { go_on(process); });
  }

  /// Until it waits. After a pause it reads what has arrived before it looks at its timers.
  void go_on(Process& process) {
    while (process.life && !process.life->is_paused && !is_over()) {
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

  void read_inbox(Process& process) {
    Life& life = *process.life;
    if (Event& next = life.inbox.front(); next.step != none && !std::exchange(next.is_visited, true))
      return visit(process, Side::after, next.step);
    Event event = std::move(life.inbox.front());
    life.inbox.pop_front();
    if (event.socket >= 0 && !life.connections.contains(event.socket)) return;
    if (event.step != none) {
      const std::vector<std::size_t>& causes = record_.steps[event.step].causes;
      std::vector<std::size_t>& heard = life.last_heard[event.thread];
      std::erase_if(heard, [&](std::size_t step) { return std::count(causes.begin(), causes.end(), step) > 0; });
      heard.push_back(event.step);
      if (event.socket >= 0 && planned(Fault::Kind::disconnect, Side::after, event.step))
        return reset(life.connections.at(event.socket));
      if (event.socket >= 0) {
        Link& link = links_.at(life.connections.at(event.socket));
        link.is_awaited = event.step != link.last_step;
      }
    }
    tell(process, event.fields);
  }

  void deliver(Process& process, std::size_t starts, Event event, Duration delay = 0ns) {
    in_flight_until(now() + latency_of(process) + delay, [this, &process, starts, event = std::move(event)] {
      if (!process.life || process.starts != starts) return;
      process.life->inbox.push_back(event);
      go_on(process);
    });
  }

  void act(Process& process) {
    Life& life = *process.life;
    if (ProcessAction& next = life.actions.pending.front(); next.is_request() && next.step == none) {
      next.step = add_request(process, next);
      return visit(process, Side::before, next.step);
    }
    const ProcessAction action = std::move(life.actions.pending.front());
    life.actions.pending.pop_front();
    const Json& fields = action.fields;
    if (action.is_request()) {
      record_.steps[action.step].sent = now();
      record_.steps[action.step].sent_after = record_.order.size();
      action.kind == "write" ? send_commands(process, action) : call_recorder(process, action);
    } else if (action.kind == "connect") {
      const std::int64_t socket = fields.at("socket");
      record_.hosts.insert(fields.value("host", ""));
      add_link(process, socket, redis_.open());
      if (std::exchange(life.has_lost_connection, false)) remark(process, "reconnects");
      deliver(process, process.starts, {fmt::format(R"("event":"connected","socket":{})", socket), socket},
              latency_of(process));
    } else if (action.kind == "close") {
      close_socket(process, fields);
    } else if (action.kind == "assertion") {
      record_.assertions.push_back({fields.at("at"), fields.at("values"), fields.at("reads")});
    } else if (action.kind == "exit") {
      note({.kind = Step::Kind::exit, .process = process.number, .text = "ends", .causes = process.last_step});
      if (!is_daemon(process)) last_exit_ = now();
      life.actions.pending.clear();
      keep_memory(process);
      end_life(process);
    } else if (action.kind == "fail") {
      record_.failure = {Failure::Kind::error, process.number, printable(fields.at("message").get<std::string>()),
                         fields.value("at", ""), printable(fields.value("traceback", ""))};
      note({.kind = Step::Kind::failure,
            .process = process.number,
            .text = record_.failure->message,
            .place = record_.failure->place});
    } else if (action.kind == "explore" && settings_.explore) {
      explore(process, fields);
    } else {
      throw RunError("the adapter has sent the unknown action " + quote(action.kind));
    }
  }

  std::size_t add_request(Process& process, const ProcessAction& action) {
    Step step = action.as_step();
    step.process = process.number;
    step.nth = ++process.counts[step.name];
    auto& last_heard = process.life->last_heard;
    const std::int64_t thread = action.fields.value("thread", std::int64_t{0});
    // A new thread may know all that the others do.
    if (!last_heard.contains(thread)) {
      std::set<std::size_t> heard;
      for (const auto& other : last_heard) heard.insert(other.second.begin(), other.second.end());
      last_heard[thread].assign(heard.size() > 16 ? std::prev(heard.end(), 16) : heard.begin(), heard.end());
    }
    step.causes = last_heard[thread];
    record_.digest = random::mix(record_.digest ^ random::hash(step.text));
    record_.steps.push_back(std::move(step));
    return record_.steps.size() - 1;
  }

  void explore(Process& process, const Json& action) {
    InitialData initial{.commands = sent_by_setup_, .effects = effects_, .length = (now() / 1ms + 1) * 1ms};
    for (const auto& entry : process.life->connections) initial.open_sockets.push_back(entry.first);
    if (const std::optional<Json> result = settings_.explore(action, initial))
      process.life->inbox.push_back({R"("event":"explored","result":)" + compact_text(*result)});
    else
      record_.is_cut_short = true;
  }

  // Faults

  Point point_of(Side side, std::size_t index) const {
    const Step& step = record_.steps[index];
    return {step.process, side, step.name, step.nth};
  }

  /// Its length, if the schedule has such a fault.
  std::optional<Duration> planned(Fault::Kind kind, Side side, std::size_t step) const {
    for (const Fault& fault : schedule_.faults)
      if (fault.kind == kind && fault.point == point_of(side, step)) return fault.length;
    return std::nullopt;
  }

  void visit(Process& process, Side side, std::size_t step) {
    if (record_.steps[step].is_request())
      visit(process, {point_of(side, step), now(), step, record_.steps[step].place});
  }

  void visit(Process& process, const Visit& visit) {
    if (is_check(process)) return;
    record_.visits.push_back(visit);
    for (const Fault& fault : schedule_.faults)
      if (fault.point == visit.point && process.life &&
          (!process.life->is_paused || (fault.kind != Fault::Kind::pause && fault.kind != Fault::Kind::crash)))
        strike(process, fault);
  }

  /// The faults of a request take effect where that is sent or answered.
  void strike(Process& process, const Fault& fault) {
    record_.schedule.faults.push_back(fault);
    record_.strikes.push_back(record_.visits.size() - 1);
    if (fault.kind == Fault::Kind::delay) return;
    calm_from_ = std::max(calm_from_, now() + fault.length);
    Step& step = note({.kind = Step::Kind::fault,
                       .process = process.number,
                       .name = std::string(application::name_of(fault.kind)),
                       .nth = record_.strikes.size() - 1,
                       .causes = process.last_step});
    if (fault.kind == Fault::Kind::crash) {
      end_life(process);
      if (test_.processes[process.number].restarts) start_after(process, fault.length);
    } else if (fault.kind == Fault::Kind::pause) {
      process.life->is_paused = true;
      at(now() + fault.length, [this, &process] { resume(process); });
    } else if (fault.kind == Fault::Kind::data_loss) {
      step.accesses = redis_.lose_data();
      for (const auto& entry : links_) reset(entry.first);
    }
  }

  void resume(Process& process) {
    Life& life = *process.life;
    life.is_paused = false;
    note({.kind = Step::Kind::resume, .process = process.number, .text = "resumes"});
    // The adapter has started the timeout of a request that is sent only now. Its reply goes first.
    if (!life.actions.pending.empty()) {
      life.timers_from = now() + 2 * latency + 1us;
      for (const ProcessAction& action : life.actions.pending)
        if (action.step != none)
          life.timers_from += planned(Fault::Kind::delay, Side::before, action.step).value_or(0ns);
      at(life.timers_from, [this, &process] { go_on(process); });
    }
    go_on(process);
  }

  // Redis

  void add_link(Process& process, std::int64_t socket, std::uint64_t connection) {
    process.life->connections[socket] = connection;
    links_[connection] = {&process, process.starts, socket};
  }

  bool awaits_redis(const Process& process) const {
    return std::any_of(process.life->connections.begin(), process.life->connections.end(),
                       [this](const auto& entry) { return !links_.at(entry.second).unanswered.empty(); });
  }

  void hang_up(std::uint64_t connection) {
    in_flight_until(std::max(links_.at(connection).busy_until, now() + latency),
                    [this, connection] { redis_.close(connection); });
  }

  void close_socket(Process& process, const Json& action) {
    const auto entry = process.life->connections.extract(action.at("socket").get<std::int64_t>());
    if (!entry) return;
    const std::string error = action.value("after", "");
    if (!error.empty() || links_.at(entry.mapped()).is_awaited) {
      remark(process, "closes its connection " + (error.empty() ? "before the reply" : "after " + error), error);
      process.life->has_lost_connection = true;
    }
    hang_up(entry.mapped());
  }

  /// What is under way on the connection is lost.
  void reset(std::uint64_t connection) {
    redis_.close(connection);
    const Link& link = links_.at(connection);
    Process& process = *link.process;
    if (process.life && process.starts == link.starts && process.life->connections.erase(link.socket) > 0) {
      process.life->has_lost_connection = true;
      deliver(process, link.starts, {fmt::format(R"("event":"closed","socket":{})", link.socket)});
    }
  }

  void send_commands(Process& process, const ProcessAction& action) {
    const auto found = process.life->connections.find(action.fields.at("socket"));
    if (found == process.life->connections.end()) return;
    const std::uint64_t connection = found->second;
    if (planned(Fault::Kind::disconnect, Side::before, action.step)) return reset(connection);
    Link& link = links_.at(connection);
    std::vector<std::size_t>& causes = record_.steps[action.step].causes;
    if (link.last_step != none && link.busy_until > now()) causes.push_back(link.last_step);
    link.last_step = action.step;
    link.is_awaited = true;
    link.busy_until =
        std::max(link.busy_until,
                 now() + latency_of(process) + planned(Fault::Kind::delay, Side::before, action.step).value_or(0ns));
    in_flight_until(link.busy_until, [this, connection, &link, action] {
      advance_redis();
      if (!redis_.is_open(connection)) return;
      Step& step = take_effect(action.step);
      try {
        step.accesses = redis_.execute(connection, action.commands);
      } catch (const RunError& error) {
        throw RunError(step.place + ": " + error.what());
      }
      if (settings_.explore)
        for (const Command& command : action.commands) sent_by_setup_.push_back({now(), link.socket, command});
      link.unanswered.push_back({.step = action.step, .thread = action.fields.value("thread", std::int64_t{0})});
      send_replies();
    });
  }

  void advance_redis() {
    for (Access& access : redis_.advance(now())) note({.kind = Step::Kind::expiry, .accesses = {std::move(access)}});
    send_replies();
  }

  void send_replies() {
    for (const ObservedRedis::Output& output : redis_.take_output()) {
      Link& link = links_.at(output.connection);
      Event event = link.unanswered.empty() ? Event() : link.unanswered.front();
      link.unanswered.clear();
      if (event.step != none) record_.steps[event.step].reply = output.text;
      event.socket = link.socket;
      event.fields =
          fmt::format(R"("event":"data","socket":{},"bytes":{})", link.socket, protocol::json_of_bytes(output.bytes));
      if (!output.bytes.empty()) deliver(*link.process, link.starts, event);
      if (output.closes)
        deliver(*link.process, link.starts, {fmt::format(R"("event":"closed","socket":{})", link.socket), link.socket});
    }
    if (const Duration due = redis_.next_due(); std::exchange(redis_due_, due) != due && due != never)
      at(due, [this] { advance_redis(); });
  }

  // Recorders

  /// An effect happens at the end of the time that it takes, even if its process has crashed by then.
  void call_recorder(Process& process, const ProcessAction& action) {
    using enum Fault::Kind;
    const std::size_t index = action.step;
    const auto spec = test_.recorders.find(record_.steps[index].name);
    const Duration takes = action.kind == "record" && spec != test_.recorders.end() ? spec->second.takes : 0ns;
    const Duration late =
        planned(delay, Side::before, index).value_or(0ns) + planned(slow_effect, Side::before, index).value_or(0ns);
    in_flight_until(
        now() + latency_of(process) + takes + late, [this, &process, starts = process.starts, action, index] {
          Step& step = take_effect(index);
          Json event = {{"event", action.kind == "read" ? "records" : "recorded"}, {"call", action.fields.at("call")}};
          if (action.kind == "read")
            event.update(read_effects(effects_[step.name], action.fields.value("log", false), step));
          else if (!planned(failed_effect, Side::before, index))
            event["number"] = add_effect(effects_[step.name], effect_of(process, action.fields), step);
          if (action.kind == "record" && (!event.contains("number") || planned(failed_effect, Side::after, index))) {
            step.reply = event.erase("number") > 0 ? "done, but raises" : "raises";
            event["failed"] = true;
          }
          const std::string text = compact_text(event);
          deliver(process, starts,
                  {.fields = text.substr(1, text.size() - 2),
                   .step = index,
                   .thread = action.fields.value("thread", std::int64_t{0})},
                  planned(slow_effect, Side::during, index).value_or(0ns));
        });
    if (action.kind == "record" && spec != test_.recorders.end() && spec->second.takes_at_most > 0ns)
      visit(process, Side::during, index);
  }

  Effect effect_of(const Process& process, const Json& call) const {
    const Json key = call.value("key", Json());
    return {call.at("value"), name_of(process), key.is_null() ? std::nullopt : std::optional(key.dump()),
            redis_.wall_at(now())};
  }

  const Test& test_;
  const Schedule& schedule_;
  const RunSettings& settings_;
  bool inherits_sockets_;
  Simulator simulator_;
  std::deque<std::function<void()>> tasks_;
  EventKind task_kind_ = simulator_.register_handler(
      [](void* self, std::uint32_t task) { std::exchange(static_cast<Runner*>(self)->tasks_[task], nullptr)(); }, this);
  Conversations conversations_;
  ObservedRedis redis_;
  std::map<std::uint64_t, Link> links_;
  std::map<std::string, std::vector<Effect>> effects_;
  std::vector<InitialData::Sent> sent_by_setup_;
  std::vector<Process> processes_;
  std::optional<Memory> memory_;
  RunRecord record_;
  std::size_t in_flight_ = 0, timers_ = 0;
  Duration calm_from_{0};  // all have started, and no fault lasts
  Duration last_exit_{0}, redis_due_ = never;
};

}  // namespace

RunRecord run_test(const Test& test, const Schedule& schedule, Adapter& adapter, const RunSettings& settings) {
  try {
    return Runner(test, schedule, adapter, settings).run();
  } catch (const Json::exception& error) {
    throw RunError(fmt::format("the adapter does not match this version of Lockstep: {}", error.what()));
  }
}

}  // namespace lockstep::application
