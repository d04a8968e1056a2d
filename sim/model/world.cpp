#include "sim/model/world.hpp"

#include <algorithm>

#include "sim/kernel/assert.hpp"
#include "sim/model/subjects.hpp"

namespace lockstep {

World::World(std::uint64_t seed, Topology topology, const NetworkRules& rules, bool traced)
    : choices_(seed),
      recorder_(simulator_, trace_),
      network_(simulator_, recorder_, choices_, std::move(topology), rules),
      connections_(network_),
      service_kind_(simulator_.register_handler(&World::service_ended, this,
                                                [](void* self, std::uint32_t handle) {
                                                  return subjects::process(World::server_of(self, handle).id());
                                                })),
      start_kind_(simulator_.register_handler(
          [](void* self, std::uint32_t index) { static_cast<World*>(self)->clients_[index]->start_first(); }, this,
          [](void* self, std::uint32_t index) {
            return subjects::process(static_cast<World*>(self)->clients_[index]->id());
          })),
      processes_(1, nullptr),
      servers_(1, nullptr) {
  if (traced) recorder_.switch_on();
  choices_.set_context(this);
  // Searches and sweeps build a small world per run: room for one saves the first reallocations of every table.
  constexpr std::size_t few_processes = 12, few_facts = 256;
  expect_clients(few_processes);
  owned_servers_.reserve(few_processes);
  if (traced) trace_.expect_facts(few_facts);
}

Server& World::server_of(void* self, std::uint32_t service) {
  constexpr std::uint32_t index_mask = Server::servers_max - 1;
  return *static_cast<World*>(self)->owned_servers_[service & index_mask];
}

void World::service_ended(void* self, std::uint32_t handle) {
  server_of(self, handle).service_ended(handle / Server::servers_max);
}

void World::choose_order(bool is_drawn) {
  ties_ = std::make_unique<Ties>(choices_, is_drawn, [this](std::uint64_t number) {
    if ((number & subjects::fault_bit) != 0) return faults_->name_of(number & ~subjects::fault_bit);
    const auto name = [this](std::uint64_t process) {
      return std::string(trace_.name_of(ProcessId(static_cast<std::uint32_t>(process))));
    };
    const std::uint64_t from = number >> 32, to = number & UINT32_MAX;
    return from == 0 ? name(to) : name(from) + '-' + name(to);
  });
  simulator_.choose_order(*ties_);
}

std::vector<TrueTime> World::deadlines() {
  std::vector<TrueTime> found = simulator_.timers();
  for (const std::unique_ptr<Server>& server : owned_servers_)
    if (const auto next = server->service().next_deadline(server->wall_now())) found.push_back(server->when_wall_shows(*next));
  found.erase(std::remove_if(found.begin(), found.end(),
                             [this](TrueTime at) { return at < simulator_.now() || at == TrueTime::max(); }),
              found.end());
  std::sort(found.begin(), found.end());
  found.erase(std::unique(found.begin(), found.end()), found.end());
  return found;
}

NodeId World::add_server(const std::string& name, Role role, Topology::Host host, const ClockStart& clocks,
                         const ServiceTimes& times, const MakeService& make) {
  SIM_ASSERT(owned_servers_.size() < Server::servers_max, "too many servers");
  const ProcessId id = trace_.declare_process(name, role);
  owned_servers_.push_back(std::make_unique<Server>(simulator_, recorder_, network_, id, clocks, times,
                                                    choices_.stream_of_parts({"server/", name, "/service"}),
                                                    service_kind_, static_cast<std::uint32_t>(owned_servers_.size()),
                                                    make(recorder_, id)));
  owned_servers_.back()->join(connections_);
  network_.attach(id, host, owned_servers_.back().get());
  if (const std::optional<Duration> keep_alive = owned_servers_.back()->service().keep_alive())
    network_.report_ends_to(id, *keep_alive);
  processes_.push_back(owned_servers_.back().get());
  servers_.push_back(owned_servers_.back().get());
  return NodeId(id.value);
}

ClientProcess& World::add_client(const std::string& name, Topology::Host host, const ClockStart& clocks) {
  const ProcessId id = trace_.declare_process(name, Role::client);
  clients_.push_back(std::make_unique<ClientProcess>(simulator_, recorder_, network_, choices_, id, name, clocks));
  network_.attach(id, host, clients_.back().get());
  processes_.push_back(clients_.back().get());
  servers_.push_back(nullptr);
  return *clients_.back();
}

void World::share_process(SharedProcess shared) {
  const auto client = [this](ProcessId task) -> ClientProcess& { return dynamic_cast<ClientProcess&>(process(task)); };
  for (std::size_t i = 0; i < shared.tasks.size(); ++i)
    client(shared.tasks[i]).set_next_task(client(shared.tasks[(i + 1) % shared.tasks.size()]));
  trace_.declare_shared_process(std::move(shared));
}

void World::expect_clients(std::size_t count) {
  clients_.reserve(clients_.size() + count);
  processes_.reserve(processes_.size() + count);
  servers_.reserve(servers_.size() + count);
  network_.expect(count);
  trace_.expect_processes(count);
  simulator_.expect_waits(count);
}

void World::add_faults(std::vector<Fault> faults) {
  SIM_ASSERT(faults_ == nullptr, "faults are added once");
  if (faults.empty()) return;
  faults_ = std::make_unique<FaultInjector>(simulator_, network_, choices_, processes_, servers_);
  for (Fault& fault : faults) faults_->add(std::move(fault));
  if (faults_->watches()) {
    recorder_.switch_on();  // a fault that waits for a fact needs facts
    recorder_.add_watcher(*faults_);
  }
}

bool World::run_until(TrueTime end, std::uint64_t most) {
  if (!started_) {
    started_ = true;
    for (const std::unique_ptr<Server>& server : owned_servers_) server->start();
    // Events like any other, behind the faults of time zero: a cut that is there from the beginning is there first.
    for (std::uint32_t i = 0; i < clients_.size(); ++i) simulator_.post(simulator_.now(), start_kind_, i);
  }
  return simulator_.run_until(end, most);
}

}  // namespace lockstep
