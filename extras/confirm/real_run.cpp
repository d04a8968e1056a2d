#include "extras/confirm/real_run.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <csignal>

#include "algorithms/registry.hpp"
#include "algorithms/user/user_locks.hpp"
#include "extras/confirm/database_password.hpp"
#include "extras/confirm/key_watch.hpp"
#include "extras/confirm/limits.hpp"
#include "extras/confirm/program_events.hpp"
#include "extras/confirm/real_server.hpp"
#include "extras/confirm/real_verdict.hpp"
#include "extras/confirm/stand_ins.hpp"
#include "extras/confirm/worker_lock.hpp"
#include "lab/real_run/real_properties.hpp"
#include "lab/scenario/build.hpp"
#include "sim/trace/wire_operations.hpp"

namespace lockstep::confirm {
namespace {

constexpr std::size_t spares_max = 2;

/// The injector has a fault for each process of one with a rate.
std::size_t place_in_injector(const Scenario& scenario, std::size_t fault) {
  std::size_t place = 0;
  for (std::size_t i = 0; i < fault; ++i)
    place += scenario.faults[i].rate ? std::max<std::size_t>(scenario.faults[i].processes.size(), 1) : 1;
  return place;
}

Scenario for_real_processes(const Plan& plan) {
  Scenario scenario = plan.scenario;
  for (const FaultPoint& point : plan.points) {  // FaultTriggers triggers these
    FaultSpec& fault = scenario.faults[point.fault];
    fault.at.reset();
    fault.when = {.fact = fault.when ? fault.when->fact : FactKind::ended, .nth = UINT64_MAX};
  }
  for (ClientSpec& client : scenario.clients) client.if_server_dies = ServerDeath::unnoticed;  // the proxy tells it
  return scenario;
}

class Enactment final : private Recorder::Watcher {
 public:
  Enactment(const Plan& plan, const TemporaryFolder& folder, std::size_t number, const Surroundings& surroundings)
      : plan_(plan),
        folder_(folder),
        number_(number),
        surroundings_(surroundings),
        scenario_(for_real_processes(plan)),
        pacer_(surroundings.is_interrupted),
        triggers_(plan.points,
                  [this](std::size_t fault) { world().faults().trigger(place_in_injector(scenario_, fault)); }),
        built_(scenario_, scenario_.seed, true, nullptr,
               {.lock = [this](const std::string& name) { return lock_row(name); }, .install = install_stand_ins}) {
    for (std::uint32_t id = 1; id <= world().trace().resource_count(); ++id)
      if (plan.simulated.history.is_lock(Resource(id)))
        locks_.push_back({std::string(world().trace().name_of(Resource(id))), Resource(id)});
    proxy_.emplace(pacer_, world(), locks_, scenario_.network.retransmission_timeout);
    proxy_->on_written = [this](ProcessId client) { triggers_.written(client); };
    proxy_->on_executed = [this](MessageId request) { triggers_.executed(request); };
  }

  RealRun run() {
    start_servers();
    start_workers();
    if (scenario_.algorithm.name != command_algorithm) warm_up();
    const RealClock::time_point settled = RealClock::now() + 200ms;  // libraries connect in the background
    wait_until([settled] { return RealClock::now() >= settled; });
    // As in the model, ZooKeeper's ticks are counted from time zero.
    if (const Duration tick = expiry_tick(scenario_); tick > 0ns) {
      const RealClock::time_point zero((RealClock::now().time_since_epoch() / tick + 1) * tick);
      wait_until([zero] { return RealClock::now() >= zero; });
    }
    world().recorder().add_watcher(*this);
    pacer_.begin(world());
    const TrueTime earliest(length_of(plan_.simulated) + quiet_time);
    const TrueTime latest =
        std::min(TrueTime(scenario_.duration), earliest + std::min<Duration>(scenario_.bounds.stuck_lock, 60s) + 2s);
    for (TrueTime look = std::min(earliest, latest);; look = std::min(look + quiet_time, latest)) {
      wait_until([&] { return now() >= look; });
      take_result();
      if (look == latest || is_over(result_.run, plan_.simulated, result_.unobserved)) break;
    }
    if (!proxy_->has_carried_requests() && !order_of_grants(result_.run.trace).empty())
      workers_.begin()->second.front()->fail("grants locks without a request to the servers in LOCKSTEP_NODES");
    return std::move(result_);
  }

 private:
  struct Node {
    std::unique_ptr<RealServer> server;
    std::vector<std::unique_ptr<RealServer>>
        spares;  // ready and empty, since a restart without data cannot wait for a JVM
    std::vector<std::unique_ptr<RealServer>> replaced;
    std::unique_ptr<KeyWatch> keys;
    TrueTime restarted{};
  };

  World& world() { return built_.world(); }
  TrueTime now() { return world().simulator().now(); }

  /// The program around a worker treats it as it treats the simulated lock.
  const Algorithm* lock_row(const std::string& name) {
    Algorithm& row = rows_.try_emplace(name, *find_algorithm(name)).first->second;
    row.factory = [this](const LockOptions& options, const LockPlace&) {
      return std::make_unique<WorkerLock>(
          options, [this](const Process& client) -> Worker& { return worker_of(client.id(), client.life()); });
    };
    return &row;
  }

  /// A life that the simulation does not have gets the last worker, which is dead, and so never a lock.
  Worker& worker_of(ProcessId client, std::uint32_t life) {
    const auto& lives = workers_.at(client);
    has_spare_workers_ = has_spare_workers_ && life < lives.size();
    return *lives[std::min<std::size_t>(life, lives.size() - 1)];
  }

  ShiftedClock* clock_for(const Process& process, const ClockSpec& spec) {
    const std::string name(world().trace().name_of(process.id()));
    const Duration offset = process.wall_now().since_zero() - Process::unix_epoch_of_start;
    if (offset == 0ns && !has_shifted_clock(scenario_, name, spec)) return nullptr;
    const auto place = folder_.make(fmt::format("clock-{}-{}", number_, process.id().value), true);
    return &clocks_.try_emplace(process.id(), find_clock_shim(plan_.program_folder), place, offset).first->second;
  }

  void start_servers() {
    for (std::uint32_t i = 0; i < scenario_.nodes.size(); ++i) {
      const ProcessId id(i + 1);
      const NodeSpec& spec = scenario_.nodes[i];
      Node& node = nodes_[id];
      const ShiftedClock* const clock = clock_for(world().process(id), spec.clock);
      const auto start = [&](std::size_t copy) {
        const ServerStart settings{scenario_, spec, plan_.server, fmt::format("data-{}", number_), {}};
        auto server = std::make_unique<RealServer>(
            pacer_, settings, folder_, folder_.make(fmt::format("node-{}-{}", id.value, copy), true), clock);
        all_servers_.push_back(server.get());
        return server;
      };
      node.server = start(0);
      node.server->on_ready = [this, id] { connect_to_server(id); };
      if (runs_on_redis(scenario_)) node.keys = std::make_unique<KeyWatch>(pacer_, world(), *proxy_, id, locks_);
      for (std::size_t copy = std::min(restarts_of(id, Outcome::no), spares_max); !node.keys && copy > 0; --copy)
        node.spares.push_back(start(copy));
    }
    wait_until(
        [this] { return std::all_of(all_servers_.begin(), all_servers_.end(), std::mem_fn(&RealServer::is_ready)); });
  }

  void connect_to_server(ProcessId id) {
    const Node& node = nodes_.at(id);
    if (node.keys) node.keys->connect(node.server->address());
    proxy_->server_is_ready(id, node.server->address());
    result_.server = node.server->product();
    result_.slowest_restart = std::max(result_.slowest_restart, now() - node.restarted);
  }

  /// In the simulation. `with_data`: Outcome::none for all.
  std::size_t restarts_of(ProcessId process, Outcome with_data) const {
    return count_facts(plan_.simulated.trace, [=](const Fact& fact) {
      return fact.kind == FactKind::restarted && fact.process == process &&
             (with_data == Outcome::none || fact.outcome == with_data);
    });
  }

  /// One for each life of each client, since a restart cannot wait for a JVM.
  void start_workers() {
    for (std::size_t i = 0; i < scenario_.clients.size(); ++i) {
      const ClientSpec& spec = scenario_.clients[i];
      const ClientProcess& client = *world().clients()[i];
      const ShiftedClock* const clock = clock_for(client, spec.clock);
      const std::size_t restarts = restarts_of(client.id(), Outcome::none);
      for (std::uint32_t life = 0; life <= restarts; ++life) {
        std::vector<std::string> addresses;
        for (const auto& [id, node] : nodes_)
          if (spec.nodes.empty() || std::count(spec.nodes.begin(), spec.nodes.end(), world().trace().name_of(id)) > 0)
            addresses.push_back(proxy_->add({client.id(), life, id}));
        Launch launch{.script = plan_.command,
                      .environment = worker_environment(spec.name, addresses, locks_, scenario_.algorithm_of(spec),
                                                        folder_.make("workers", false))};
        if (scenario_.service == "sql") add_database_password(launch.environment, folder_);
        if (clock != nullptr) clock->add_to(launch.environment);
        Worker& worker = *workers_[client.id()].emplace_back(
            std::make_unique<Worker>(pacer_, launch, spec.name, folder_, surroundings_.notices));
        all_workers_.push_back(&worker);
        // The first one may have to compile the lock for all.
        if (number_ == 0 && all_workers_.size() == 1) wait_until([&worker] { return worker.is_ready(); });
      }
    }
    wait_until(
        [this] { return std::all_of(all_workers_.begin(), all_workers_.end(), std::mem_fn(&Worker::is_ready)); });
    for (const auto& [client, lives] : workers_)
      if (const auto clock = clocks_.find(client); clock != clocks_.end())
        clock->second.check_use(lives.front()->processes(), world().trace().name_of(client));
  }

  void warm_up() {
    std::size_t busy = all_workers_.size(), number = 0;
    for (Worker* worker : all_workers_) {
      const auto close = [worker, &busy](const WorkerLine&) {
        worker->call("close", "", [&busy](const WorkerLine&) { --busy; });
      };
      worker->call("acquire", fmt::format("10000 warm-up-{}", ++number), [worker, close](const WorkerLine& line) {
        if (line.outcome == Outcome::unknown)
          worker->fail("cannot acquire a free lock, before any fault: " + line.text);
        if (line.outcome == Outcome::no) return close(line);
        worker->call("release", std::to_string(line.number), close);
      });
    }
    const RealClock::time_point deadline = RealClock::now() + 60s;
    wait_until([&] { return busy == 0 || RealClock::now() > deadline; });
    if (busy > 0)
      all_workers_.front()->fail("has not answered `acquire`, `release` and `close` for a free lock within 60 s");
    for (const ClientSpec& client : scenario_.clients)
      if (client.on_expiry != OnExpiry::go_on && hides_validity())
        all_workers_.front()->fail(
            fmt::format("does not know when a lease expires, so {} cannot follow its \"on_expiry\"", client.name));
  }

  bool hides_validity() const {
    return std::any_of(all_workers_.begin(), all_workers_.end(), std::mem_fn(&Worker::hides_validity));
  }

  template <class Condition>
  void wait_until(Condition holds) {
    while (!holds()) {
      pacer_.step();
      for (RealServer* server : all_servers_) server->poll();
      for (Worker* worker : all_workers_) worker->poll();
      proxy_->poll();
      std::erase_if(resuming_, [this](const auto& entry) {
        if (now() >= entry.second) entry.first->processes().signal(SIGCONT);
        return now() >= entry.second;
      });
      if (pacer_.has_begun()) triggers_.poll(now());
      surroundings_.show_progress(pacer_.has_begun() ? std::optional(now().since_zero()) : std::nullopt);
    }
  }

  void saw(const Fact& fact) override {
    const bool holds_request = fact.kind == FactKind::resumed && proxy_->holds_output_of(fact.process);
    proxy_->saw(fact);
    if (const auto clock = clocks_.find(fact.process); clock != clocks_.end() && fact.kind == FactKind::wall_clock_set)
      clock->second.set(Duration(fact.value) - Process::unix_epoch_of_start - fact.at.since_zero());
    if (const auto node = nodes_.find(fact.process); node != nodes_.end()) do_to_server(node->second, fact);
    if (workers_.contains(fact.process)) do_to_worker(fact, holds_request);
    triggers_.saw(fact);
  }

  void do_to_server(Node& node, const Fact& fact) {
    if (fact.kind == FactKind::stopped) node.server->signal(SIGSTOP);
    if (fact.kind == FactKind::resumed) node.server->signal(SIGCONT);
    if (fact.kind == FactKind::crashed) node.server->crash(static_cast<Ending>(fact.value));
    if (fact.kind == FactKind::restarted) {
      node.restarted = fact.at;
      if (fact.outcome == Outcome::yes || node.spares.empty())
        return node.server->restart(fact.outcome == Outcome::yes);
      node.replaced.push_back(std::exchange(node.server, std::move(node.spares.back())));
      node.spares.pop_back();
      node.server->on_ready = node.replaced.back()->on_ready;
      node.server->on_ready();
    }
    if (fact.kind == FactKind::memory_lost && node.keys) node.keys->forget();
    if ((fact.kind == FactKind::key_set || fact.kind == FactKind::key_retimed) && fact.peer)
      worker_of(fact.peer, world().process(fact.peer).life() - (world().process(fact.peer).alive() ? 0 : 1))
          .last_key_write = fact.at;
  }

  void do_to_worker(const Fact& fact, bool holds_request) {
    const Process& client = world().process(fact.process);
    Worker& worker = worker_of(client.id(), client.life() - (client.alive() ? 0 : 1));
    if (fact.kind == FactKind::stopped) {
      resuming_.erase(&worker);
      worker.processes().signal(SIGSTOP);
    }
    // The library takes its request for sent before the pause. Unless the reply is there, it finds its timeout over.
    if (holds_request) resuming_[&worker] = fact.at + 2 * scenario_.network.one_way_delay.expected() + 20ms;
    if (fact.kind == FactKind::resumed && !holds_request) worker.processes().signal(SIGCONT);
    if (fact.kind == FactKind::crashed) worker.kill();
    if (fact.kind == FactKind::message_sent && fact.operation == wire::op::lock_request) worker.last_request = fact.at;
  }

  /// As if the run ended now.
  void take_result() {
    if (!has_spare_workers_)
      throw CannotEnact("a client restarted more often than in the simulation, and had no worker left");
    result_.longest_gap = pacer_.longest_gap();
    result_.unobserved =
        unobservable_checks(scenario_).set(static_cast<std::size_t>(Check::lease_overlap), hides_validity());
    const std::span<const Fact> facts = world().trace().facts();
    if (std::none_of(facts.begin(), facts.end(), [](const Fact& fact) { return fact.kind == FactKind::key_set; }))
      result_.unobserved.set(static_cast<std::size_t>(Check::foreign_release));
    for (const Worker* worker : all_workers_)
      if (result_.first_error.empty()) result_.first_error = worker->first_error();
    Run& run = result_.run;
    run = {.seed = scenario_.seed,
           .trace = world().trace(),
           .bounds = scenario_.bounds,
           .fault_begins = built_.fault_begins()};
    run.trace.set_properties(real::real_run_properties);
    run.trace.append({.at = now(), .kind = FactKind::ended});
    check_real_run(run, plan_.scenario, plan_.simulated, result_.unobserved);
  }

  const Plan& plan_;
  const TemporaryFolder& folder_;
  std::size_t number_;
  const Surroundings& surroundings_;
  Scenario scenario_;
  Pacer pacer_;
  FaultTriggers triggers_;
  std::vector<NamedLock> locks_;
  std::map<std::string, Algorithm> rows_;
  std::map<ProcessId, ShiftedClock> clocks_;
  std::map<ProcessId, Node> nodes_;
  std::map<ProcessId, std::vector<std::unique_ptr<Worker>>> workers_;  // by life
  std::vector<RealServer*> all_servers_;
  std::vector<Worker*> all_workers_;
  std::map<Worker*, TrueTime> resuming_;
  bool has_spare_workers_ = true;
  std::optional<Proxy> proxy_;
  RealRun result_;
  BuiltWorld built_;  // goes first, since its programs refer to the workers
};

}  // namespace

RealRun enact(const Plan& plan, const TemporaryFolder& folder, std::size_t number, const Surroundings& surroundings) {
  try {
    return Enactment(plan, folder, number, surroundings).run();
  } catch (const boost::system::system_error& error) {
    throw CannotEnact(fmt::format("cannot use a socket on loopback: {}", error.what()));
  }
}

}  // namespace lockstep::confirm
