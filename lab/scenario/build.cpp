#include "lab/scenario/build.hpp"

#include <functional>
#include <list>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "algorithms/registry.hpp"
#include "algorithms/user/user_locks.hpp"
#include "sim/kernel/assert.hpp"
#include "sim/kernel/lock_error.hpp"
#include "sim/kernel/frame_pool.hpp"
#include "sim/services/list/services.hpp"
#include "sim/services/list/words.hpp"
#include "lab/scenario/format/client_defaults.hpp"
#include "lab/scenario/format/vocabulary.hpp"
#include "lab/scenario/format/step_search.hpp"
#include "lab/scenario/format/workload.hpp"
#include "lab/scenario/program.hpp"
#include "lab/scenario/triggers.hpp"

namespace lockstep {
namespace {

RatePpb ppb(double ppm) { return static_cast<RatePpb>(ppm * 1000.0 + (ppm < 0 ? -0.5 : 0.5)); }

/// One oscillator drives both clocks of a process, so they share a draw.
ClockStart clock_start(const ClockSpec& spec, const std::string& process, Choices& choices) {
  if (!spec.wall_drift.is_random() && !spec.monotonic_drift.is_random())
    return {spec.wall_offset, ppb(spec.wall_drift.ppm), ppb(spec.monotonic_drift.ppm)};
  const double u = random::unit(choices.stream_of_parts({"clock/", process, "/drift"}).bits());
  return {spec.wall_offset, ppb(spec.wall_drift.quantile(u)), ppb(spec.monotonic_drift.quantile(u))};
}

template <class Value>
using ByName = std::map<std::string, Value, std::less<>, PoolAllocator<std::pair<const std::string, Value>>>;

/// Places in the topology by host name: of nodes, stores, clients and switches.
using Hosts = ByName<Topology::Host>;

Topology make_topology(const Scenario& scenario, Hosts& hosts) {
  const NetworkSpec& network = scenario.network;
  Topology topology({network.one_way_delay, network.loss, network.duplication});

  std::map<std::string, Topology::SiteIndex> sites;
  std::map<std::string, Topology::SiteIndex> site_of;
  for (const SiteSpec& site : network.sites) {
    sites[site.name] = topology.add_site(site.one_way_delay);
    for (const std::string& host : site.hosts) site_of[host] = sites[site.name];
  }
  for (const BetweenSitesSpec& between : network.between_sites)
    topology.set_between_sites(sites.at(between.a), sites.at(between.b), between.one_way_delay);

  const auto add = [&](const std::string& name, const std::string& site) {
    Topology::SiteIndex index = Topology::no_site;
    if (const auto named = sites.find(site); named != sites.end()) index = named->second;
    if (const auto listed = site_of.find(name); listed != site_of.end()) index = listed->second;
    hosts[name] = topology.add_host(index);
  };
  for (const NodeSpec& node : scenario.nodes) add(node.name, node.site);
  for (const StoreSpec& store : scenario.stores)
    if (!scenario.is_node(store)) add(store.name, store.site);
  for (const FurtherServers& servers : further_servers(scenario))
    for (const std::string& name : servers.names) add(name, servers.site);
  for (const ClientSpec& client : scenario.clients) {
    const std::string& host = client.process.empty() ? client.name : client.process;
    if (!hosts.contains(host)) add(host, client.site);
    if (!client.process.empty()) hosts[client.name] = hosts.at(host);
  }
  for (const std::string& name : network.switches) hosts[name] = topology.add_switch();

  for (const LinkSpec& link : network.links) {
    const LinkQuality quality{link.one_way_delay.value_or(network.one_way_delay), link.loss.value_or(network.loss),
                      link.duplication.value_or(network.duplication)};
    topology.add_link(hosts.at(link.a), hosts.at(link.b), quality);
    if (!link.one_way) topology.add_link(hosts.at(link.b), hosts.at(link.a), quality);
  }
  return topology;
}

NetworkRules rules_of(const NetworkSpec& network) {
  return {.datagrams = network.datagrams,
          .retransmission_timeout = network.retransmission_timeout,
          .handshake = network.handshake,
          .connection_timeout = network.connection_timeout};
}

}  // namespace

struct BuiltWorld::Parts {
  Parts(const Scenario& s, std::uint64_t seed, bool traced)
      : scenario(s), world(seed, make_topology(s, hosts), rules_of(s.network), traced) {}

  Resource resource(const std::string& name) {
    const auto [at, added] = resources.try_emplace(name);
    if (added) at->second = world.trace().declare_resource(name);
    return at->second;
  }

  void add_servers();
  /// Gives a store its registers.
  using AddRegister = std::function<void(Resource name, std::int64_t value)>;
  void fill(const StoreSpec& store, const AddRegister& add);
  void add_records_of_jobs(const StoreSpec& store, const AddRegister& add);
  void name_locks();
  Resource declare_lock(const std::string& name);
  void bind_draws(std::vector<BoundStep>& bound, const ClientSpec& client, Stream* shared);
  const LockPlace& place_of(const ClientSpec& client);
  void add_clients();
  /// With the other tasks of their processes.
  std::vector<ProcessId> hosts_named(const std::vector<std::string>& names);
  /// False for each that an earlier one shares its process with.
  std::vector<bool> firsts_of_processes(const Fault& fault);
  void add_faults();
  std::vector<BoundStep> bind(const std::vector<Step>& steps, int& lines);
  void collect_locks(const std::vector<Step>& steps, std::vector<std::string>& names, std::set<std::string>& seen);
  std::vector<std::pair<ProcessId, ProcessId>> directions(const FaultSpec& spec);
  Fault resolve(const FaultSpec& spec);

  const Scenario& scenario;
  Substitutes substitutes;
  Hosts hosts;
  ByName<ProcessId> processes;
  ByName<Resource> resources;
  // What the clients' programs and their locks refer to must outlive the world, which has their coroutines.
  std::map<std::vector<std::string>, LockPlace> places;  // by the nodes that a client knows; none: all
  std::optional<Algorithm> command_row;
  std::unique_ptr<Installation> installation;
  std::vector<Job> jobs;
  std::unique_ptr<JobQueue> queue;
  std::vector<std::unique_ptr<ArrivalQueue>> arrival_queues;
  bool has_tokens = false;
  std::map<std::string, LockSet> lock_sets;
  std::list<Stream> lock_streams;
  std::list<LockDraw> lock_draws;
  std::vector<std::vector<BoundStep>> steps;
  std::vector<std::unique_ptr<ClientProgram>> programs;
  World world;
};

BuiltWorld::BuiltWorld(const Scenario& scenario, std::uint64_t seed, bool traced, Oracle* oracle)
    : BuiltWorld(scenario, seed, traced, oracle, {}) {}

BuiltWorld::BuiltWorld(const Scenario& scenario, std::uint64_t seed, bool traced, Oracle* oracle,
                       const Substitutes& substitutes)
    : parts_(std::make_unique<Parts>(scenario, seed, traced)) {
  Parts& parts = *parts_;
  parts.substitutes = substitutes;
  Choices& choices = parts.world.choices();
  choices.set_overrides(scenario.choices);
  if (oracle != nullptr) {
    choices.set_oracle(oracle);
    choices.record();
  }
  if (scenario.shuffle_ties || choices.may_answer_for(Ties::prefix)) parts.world.choose_order(scenario.shuffle_ties);
  if (scenario.jobs) parts.jobs = draw_jobs(scenario, choices);
  parts.add_servers();
  parts.name_locks();
  parts.add_clients();
  parts.add_faults();
}

BuiltWorld::~BuiltWorld() = default;

const ClientProgram& BuiltWorld::program(std::size_t client) const { return *parts_->programs.at(client); }

World& BuiltWorld::world() { return parts_->world; }

void BuiltWorld::Parts::add_servers() {
  installation = (substitutes.install != nullptr ? substitutes.install : service_of(scenario).install)(scenario, world);
  for (std::size_t i = 0; i < scenario.nodes.size(); ++i) {
    const NodeSpec& node = scenario.nodes[i];
    const NodeId id = world.add_server(
        node.name, Role::node, hosts.at(node.name), clock_start(node.clock, node.name, world.choices()),
        {node.service.read, node.service.write},
        [&](Recorder& recorder, ProcessId self) { return installation->node(i, recorder, self); });
    SIM_ASSERT(id.value == i + 1, "the nodes are the first processes of a world");
    world.server(id).set_delayed_restart(node.delayed_restart, node.times_restart_itself);
    processes[node.name] = process_of(id);
  }
  for (const StoreSpec& store : scenario.stores) {
    if (scenario.is_node(store)) {
      const std::size_t node = processes.at(store.name).value - 1;
      fill(store, [&](Resource name, std::int64_t value) { installation->add_register(node, name, value); });
      continue;
    }
    const NodeId id =
        world.add_server(store.name, Role::store, hosts.at(store.name), clock_start(store.clock, store.name, world.choices()),
                         {store.service.read, store.service.write}, [&](Recorder& recorder, ProcessId self) {
                           auto made = std::make_unique<Store>(recorder, self, store.checks_fencing_token, store.accepts_equal_tokens);
                           fill(store, [&](Resource name, std::int64_t value) { made->add_register(name, value); });
                           return made;
                         });
    processes[store.name] = process_of(id);
  }
  std::vector<NodeId> further;
  for (const FurtherServers& servers : further_servers(scenario)) {
    for (const std::string& name : servers.names) {
      further.push_back(world.add_server(name, servers.role, hosts.at(name),
                                         clock_start(servers.clock, name, world.choices()), {},
                                         [&](Recorder& recorder, ProcessId self) {
                                           return installation->further(further.size(), recorder, self);
                                         }));
      processes[name] = process_of(further.back());
    }
  }
  installation->connect(further);
}

void BuiltWorld::Parts::fill(const StoreSpec& store, const AddRegister& add) {
  for (const auto& [name, value] : store.registers) add(resource(register_name(store.name, name)), value);
  if (&store == &scenario.stores.front()) add_records_of_jobs(store, add);
}

/// A job that has a lock of its own has a register of its own too; otherwise they share the store's first one.
void BuiltWorld::Parts::add_records_of_jobs(const StoreSpec& store, const AddRegister& add) {
  if (!scenario.jobs || scenario.jobs->writes == JobWrites::never) return;
  const Resource shared = resource(register_name(store.name, store.registers.begin()->first));
  for (Job& job : jobs) {
    job.record = shared;
    if (scenario.jobs->lock == JobLock::all) continue;
    job.record = resource(store.name + "/job-" + std::to_string(job.number));
    add(job.record, 0);
  }
}

void BuiltWorld::Parts::collect_locks(const std::vector<Step>& from, std::vector<std::string>& names,
                                      std::set<std::string>& seen) {
  for (const Step& step : from) {
    const bool is_lock =
        step.kind == StepKind::acquire || step.kind == StepKind::release || step.kind == StepKind::extend;
    if (is_lock && seen.insert(step.name).second) names.push_back(step.name);
    collect_locks(step.body, names, seen);
  }
}

Resource BuiltWorld::Parts::declare_lock(const std::string& name) {
  const Resource lock = resource(name);
  if (!has_tokens) return lock;
  const Resource counter = resource(name + ":token");
  for (auto& [nodes, place] : places) {
    if (place.counters.size() <= lock.value) place.counters.resize(lock.value + 1);
    place.counters[lock.value] = counter;
  }
  return lock;
}

void BuiltWorld::Parts::bind_draws(std::vector<BoundStep>& bound, const ClientSpec& client, Stream* shared) {
  if (!any_step(client.does, [](const Step& step) { return step.one_of.count > 0; })) return;
  Stream* const stream =
      shared != nullptr ? shared : &lock_streams.emplace_back(world.choices().stream_of_parts({"client/", client.name, "/lock"}));
  std::vector<BoundStep*> all;
  for (BoundStep& step : bound) all.push_back(&step);
  for (std::size_t i = 0; i < all.size(); ++i)
    for (BoundStep& inner : all[i]->body) all.push_back(&inner);
  for (BoundStep* acquire : all) {
    const Step& step = *acquire->step;
    if (step.one_of.count == 0) continue;
    LockSet& locks =
        lock_sets.try_emplace(step.name, step.name, [this](const std::string& name) { return declare_lock(name); }).first->second;
    LockDraw& draw = lock_draws.emplace_back(LockDraw{&locks, ZipfSampler(step.one_of), stream});
    acquire->draw = &draw;
    for (BoundStep* use : all)
      if (use->step->name == step.name && !use->store) draw.uses.push_back(&use->resource);
  }
}

void BuiltWorld::Parts::name_locks() {
  LockPlace& place = places[{}];
  std::vector<std::string> names;
  std::set<std::string> seen;
  has_tokens = scenario.algorithm.fencing;
  for (const ClientSpec& client : scenario.clients) {
    collect_locks(client.does, names, seen);
    has_tokens = has_tokens || scenario.algorithm_of(client).fencing;
  }
  for (const Job& job : jobs) {
    std::string name = job_lock_name(*scenario.jobs, static_cast<std::uint64_t>(job.number));
    if (seen.insert(name).second) names.push_back(std::move(name));
  }
  for (const std::string& name : names) declare_lock(name);
  for (Job& job : jobs) job.lock = resource(job_lock_name(*scenario.jobs, static_cast<std::uint64_t>(job.number)));
  place.nodes = installation->addresses();
  place.has_failover = std::any_of(place.nodes.begin(), place.nodes.end(), is_place);
}

std::vector<BoundStep> BuiltWorld::Parts::bind(const std::vector<Step>& from, int& lines) {
  std::vector<BoundStep> bound;
  bound.reserve(from.size());
  for (const Step& step : from) {
    BoundStep& one = bound.emplace_back();
    one.step = &step;
    one.line = ++lines;
    switch (step.kind) {
      case StepKind::acquire:
      case StepKind::release:
      case StepKind::extend:
        one.resource = resource(step.name);
        break;
      case StepKind::read:
      case StepKind::write:
      case StepKind::take:
      case StepKind::raise_fence:
        one.resource = resource(step.name);
        one.store = NodeId(processes.at(step.name.substr(0, step.name.find('/'))).value);
        break;
      case StepKind::loop:
        one.body = bind(step.body, lines);
        break;
      default:
        break;
    }
  }
  return bound;
}

const LockPlace& BuiltWorld::Parts::place_of(const ClientSpec& client) {
  const auto [at, added] = places.try_emplace(client.nodes);
  LockPlace& place = at->second;
  if (added) {
    place.counters = places.at({}).counters;
    for (const std::string& node : client.nodes) place.nodes.emplace_back(processes.at(node).value);
  }
  return place;
}

void BuiltWorld::Parts::add_clients() {
  steps.reserve(scenario.clients.size());
  programs.reserve(scenario.clients.size());
  Stream ahead = scenario.jobs ? world.choices().stream("jobs/clocks") : Stream();
  std::map<std::string, std::pair<SharedProcess, ClockStart>> shared;
  for (const ClientSpec& spec : scenario.clients) {
    const ArrivalsSpec* const arrivals = arrivals_of(scenario, programs.size());
    const bool is_pooled = arrivals != nullptr && arrivals->is_endless;
    if (is_pooled && arrivals->first == programs.size())
      arrival_queues.push_back(std::make_unique<ArrivalQueue>(world, *arrivals));
    ClockStart clocks = clock_start(spec.clock, spec.name, world.choices());
    if (scenario.jobs && programs.size() >= scenario.jobs->first_worker)
      clocks.wall_offset += ahead.duration(scenario.jobs->clocks_ahead);
    if (!spec.process.empty()) {
      const SharedProcess process{spec.process, {}, spec.owner_id == OwnerId::process};
      clocks = shared.try_emplace(spec.process, process, clocks).first->second.second;  // those of its first task
    }
    ClientProcess& client = world.add_client(spec.name, hosts.at(spec.name), clocks);
    if (!spec.process.empty()) shared.at(spec.process).first.tasks.push_back(client.id());
    if (spec.owner_id == OwnerId::process) client.use_owner_id_of_process();
    processes[spec.name] = client.id();
    if (auto router = installation->router(spec.name)) client.set_router(std::move(router));
    int lines = 0;
    steps.push_back(bind(spec.does, lines));
    bind_draws(steps.back(), spec, is_pooled ? &arrival_queues.back()->streams().locks : nullptr);
    const LockOptions& lock = scenario.algorithm_of(spec);
    const Algorithm* algorithm = substitutes.lock ? substitutes.lock(lock.name) : find_algorithm(lock.name);
    if (algorithm == nullptr) throw RunError("there is no lock \"" + lock.name + "\"");
    if (lock.name == command_algorithm && !algorithm->factory) {
      if (!command_row) command_row = row_for_one_run(*algorithm, scenario.lock_command);
      algorithm = &*command_row;
    }
    if (const ServerDeath death = server_death_of(scenario, spec, *algorithm); death != ServerDeath::unnoticed)
      world.network().tell_of_deaths(client.id(), death, spec.reconnect, spec.name);
    client.keep_connections_for(keeps_connection_for(spec, *algorithm));
    programs.push_back(std::make_unique<ClientProgram>(world, *algorithm, lock, place_of(spec), spec, steps.back()));
    if (is_pooled) programs.back()->serves(*arrival_queues.back());
    client.set_program([program = programs.back().get()](Client& view) { return program->run(view); });
    client.set_on_cancel([program = programs.back().get()](Client& view) { program->cancel(view); });
    if (spec.on_shutdown == OnNews::act)
      client.set_farewell([program = programs.back().get()](Client& view) { return program->take_leave(view); });
  }
  for (auto& [name, process] : shared) world.share_process(std::move(process.first));
  if (scenario.jobs) {
    queue = std::make_unique<JobQueue>(world, *scenario.jobs, std::move(jobs));
    const NodeId store = scenario.stores.empty() ? NodeId() : NodeId(processes.at(scenario.stores.front().name).value);
    for (std::size_t i = scenario.jobs->first_worker; i < programs.size(); ++i)
      programs[i]->does_jobs(*queue, *scenario.jobs, store);
  }
  for (const ArrivalsSpec& arrivals : scenario.arrivals) {
    if (arrivals.is_endless) continue;
    Stream draws = world.choices().stream("population/" + arrivals.population + "/interarrival");
    Duration begins{0};
    for (std::size_t i = arrivals.first; i < arrivals.first + arrivals.count; ++i) {
      begins += draws.duration(arrivals.between);
      programs[i]->begin_after(begins);
    }
  }
}

std::vector<ProcessId> BuiltWorld::Parts::hosts_named(const std::vector<std::string>& names) {
  std::vector<ProcessId> named;
  named.reserve(names.size());
  for (const std::string& name : names) named.push_back(processes.at(name));
  return world.trace().with_all_tasks(std::move(named));
}

std::vector<bool> BuiltWorld::Parts::firsts_of_processes(const Fault& fault) {
  std::vector<bool> is_first(fault.processes.size(), true);
  if (fault.kind == FaultKind::cancel || world.trace().shared_processes().empty()) return is_first;
  std::set<ProcessId> seen;
  for (std::size_t i = 0; i < is_first.size(); ++i)
    is_first[i] = seen.insert(world.trace().first_task_of(fault.processes[i])).second;
  return is_first;
}

std::vector<std::pair<ProcessId, ProcessId>> BuiltWorld::Parts::directions(const FaultSpec& spec) {
  if (spec.groups.empty() || spec.aim != FaultAim::none) return {};
  const std::vector<std::string>& left = spec.groups.front();
  std::vector<std::string> right;
  if (spec.groups.size() > 1) {
    for (std::size_t i = 1; i < spec.groups.size(); ++i)
      right.insert(right.end(), spec.groups[i].begin(), spec.groups[i].end());
  } else {
    const std::set<std::string> inside(left.begin(), left.end());
    for (const auto& [name, id] : processes)
      if (inside.count(name) == 0) right.push_back(name);
  }
  std::vector<std::pair<ProcessId, ProcessId>> found;
  const std::vector<ProcessId> ends = hosts_named(right);
  for (const ProcessId from : hosts_named(left))
    for (const ProcessId to : ends) {
      if (world.trace().first_task_of(from) == world.trace().first_task_of(to)) continue;
      found.emplace_back(from, to);
      if (!spec.one_way) found.emplace_back(to, from);
    }
  return found;
}

Fault BuiltWorld::Parts::resolve(const FaultSpec& spec) {
  // The model knows one kind of randomness: how long after something.
  const bool at_random = spec.at && !spec.at->is_constant();
  Fault fault{.at = at_random ? Duration(0) : spec.at ? std::optional(spec.at->base()) : std::nullopt,
              .every = spec.rate ? Distribution::exponential(*spec.rate) : spec.every,
              .may_overlap = spec.rate.has_value(),
              .after = at_random ? *spec.at : spec.after,
              .probability = spec.probability,
              .kind = spec.kind,
              .links = directions(spec),
              .lasts = spec.lasts,
              .factor = spec.factor,
              .loss = spec.loss,
              .by = spec.by,
              .rate = ppb(spec.ppm),
              .wall = spec.wall,
              .monotonic = spec.monotonic,
              .data_kept = spec.data_kept,
              .name = spec.name,
              .aim = spec.aim,
              .one_way = spec.one_way,
              .halts_wall_clock = spec.halts_wall_clock};
  if (spec.aim != FaultAim::none && !spec.groups.empty()) {
    for (const std::string& name : spec.groups.front()) fault.processes.push_back(processes.at(name));
    fault.peers = hosts_named(spec.groups.back());
  }
  for (const std::string& name : spec.processes) fault.processes.push_back(processes.at(name));
  if (spec.every && spec.aim == FaultAim::none) {  // it picks a process, however many of its tasks are listed
    const std::vector<bool> is_first = firsts_of_processes(fault);
    for (std::size_t i = is_first.size(); i-- > 0;)
      if (!is_first[i]) fault.processes.erase(fault.processes.begin() + static_cast<std::ptrdiff_t>(i));
  }
  if (const OwnFault* own = own_fault(spec.kind))
    fault.own = own->make(spec.own, spec.lock.empty() ? Resource() : resource(spec.lock));
  if (spec.kind == FaultKind::slew_clock) {
    const RatePpb bound = spec.ppm == 0 ? 500'000 : ppb(spec.ppm < 0 ? -spec.ppm : spec.ppm);
    fault.rate = spec.by < Duration(0) ? -bound : bound;
  }
  if (spec.when) {
    const auto process = [this](const std::string& name) { return name.empty() ? ProcessId() : processes.at(name); };
    fault.when = unbound_trigger(*spec.when, service_of(scenario).words);
    fault.when->process = process(spec.when->process);
    fault.when->peer = process(spec.when->peer);
    if (!spec.when->resource.empty()) fault.when->resource = resource(spec.when->resource);
  }
  return fault;
}

void BuiltWorld::Parts::add_faults() {
  std::vector<Fault> faults;
  faults.reserve(scenario.faults.size());
  for (const FaultSpec& spec : scenario.faults) {
    Fault fault = resolve(spec);
    if (!spec.has_rate_per_process()) {
      faults.push_back(std::move(fault));
      continue;
    }
    // Each process has a rate of its own, and its own luck.
    const std::vector<bool> is_first = firsts_of_processes(fault);
    const std::vector<ProcessId> all = std::exchange(fault.processes, {});
    for (std::size_t i = 0; i < spec.processes.size(); ++i) {
      Fault& one = faults.emplace_back(fault);
      one.processes = {all[i]};
      one.name += "/" + spec.processes[i];
      if (!is_first[i]) one.every.reset();  // so it never begins
    }
  }
  if (std::any_of(faults.begin(), faults.end(),
                  [](const Fault& fault) { return fault.when && fault.when->fact == FactKind::write_started; }))
    for (const auto& program : programs) program->record_write_starts();
  world.add_faults(std::move(faults));
}

namespace {

std::size_t injected_copies(const FaultSpec& spec) {
  return spec.has_rate_per_process() ? spec.processes.size() : 1;
}

}  // namespace

void BuiltWorld::filter_faults(FaultFilter filter) {
  const std::vector<FaultSpec>& specs = parts_->scenario.faults;
  if (specs.empty()) return;
  std::vector<std::size_t> spec_of;
  for (std::size_t i = 0; i < specs.size(); ++i) spec_of.insert(spec_of.end(), injected_copies(specs[i]), i);
  parts_->world.faults().set_filter([filter = std::move(filter), spec_of](FaultOccurrence occurrence) {
    occurrence.fault = spec_of[occurrence.fault];
    return filter(occurrence);
  });
}

std::vector<TrueTime> BuiltWorld::queued_arrivals() const {
  std::vector<TrueTime> all;
  for (const auto& queue : parts_->arrival_queues) all.insert(all.end(), queue->queued().begin(), queue->queued().end());
  return all;
}

std::vector<TrueTime> BuiltWorld::fault_begins() const {
  const std::vector<FaultSpec>& specs = parts_->scenario.faults;
  std::vector<TrueTime> begins(specs.size(), TrueTime::max());
  for (std::size_t i = 0, added = 0; i < specs.size(); ++i)
    for (std::size_t copies = injected_copies(specs[i]); copies > 0; --copies)
      begins[i] = std::min(begins[i], parts_->world.faults().first_begin(added++));
  return begins;
}

}  // namespace lockstep
