#include "sim/services/redis/lock_service.hpp"

#include "sim/model/world.hpp"
#include "sim/services/redis/cluster/slot_table.hpp"
#include "sim/services/redis/cluster/slots.hpp"
#include "sim/services/redis/faults.hpp"
#include "sim/services/redis/node.hpp"
#include "sim/services/redis/sentinel/master_finder.hpp"
#include "sim/services/redis/sentinel/service.hpp"
#include "sim/services/redis/settings.hpp"

namespace lockstep::redis {
namespace {

/// How the servers belong together: masters and replicas, sentinels, a cluster; and how clients find the node that a key
/// lives on.
class RedisInstallation : public Installation {
 public:
  RedisInstallation(const Deployment& all, World& in)
      : Installation(all, in), groups_(&all.whole.as<GroupSettings>()), place_(&all.access.as<PlaceSettings>()) {
    if (groups_->cluster) share_slots();
  }

  std::unique_ptr<Service> node(std::size_t index, Recorder& recorder, ProcessId self) override {
    const NodeSpec& spec = deployment().nodes[index];
    return std::make_unique<RedisNode>(recorder, self, options_of(spec), world().choices(), "server/" + spec.name);
  }

  std::unique_ptr<Service> further(std::size_t, Recorder& recorder, ProcessId self) override {
    auto service = std::make_unique<sentinel::SentinelService>(recorder, self);
    sentinel_services_.push_back(service.get());
    return service;
  }

  void connect(const std::vector<NodeId>& further) override {
    if (!groups_->sentinels) return;
    const SentinelsSettings& spec = *groups_->sentinels;
    sentinels_ = further;
    std::vector<sentinel::Group> groups;
    for (const std::string& master : spec.watch) {
      sentinel::Group& group = groups.emplace_back();
      group.master = id_of(master);
      for (const NodeSpec& node : deployment().nodes)
        if (settings_of(node).replica_of == master) group.replicas.push_back(id_of(node.name));
    }
    const sentinel::Settings settings{.quorum = spec.quorum,
                                      .down_after = spec.down_after / 1ms,
                                      .failover_timeout = spec.failover_timeout / 1ms,
                                      .parallel_syncs = spec.parallel_syncs};
    for (std::size_t i = 0; i < sentinel_services_.size(); ++i) {
      std::vector<ProcessId> peers;
      for (const NodeId other : further)
        if (other != further[i]) peers.push_back(process_of(other));
      sentinel_services_[i]->watch(peers, settings, groups,
                                   world().choices().stream("sentinel/" + spec.names[i] + "/timing"));
    }
  }

  std::vector<NodeId> addresses() const override {
    std::vector<NodeId> places;
    places.reserve(deployment().nodes.size());
    switch (place_->kind) {
      case PlaceKind::nodes:
        for (const std::string& name : place_->nodes) places.push_back(NodeId(id_of(name).value));
        if (!places.empty()) break;
        for (std::uint32_t i = 0; i < deployment().nodes.size(); ++i)
          if (settings_of(deployment().nodes[i]).replica_of.empty()) places.push_back(NodeId(i + 1));
        break;
      case PlaceKind::sentinels:
        for (std::uint32_t group = 0; group < groups_->sentinels->watch.size(); ++group)
          places.push_back(place_id(group));
        break;
      case PlaceKind::cluster:
        places.push_back(place_id(0));
        break;
    }
    return places;
  }

  std::unique_ptr<Router> router(const std::string& client) override {
    switch (place_->kind) {
      case PlaceKind::nodes:
        return nullptr;
      case PlaceKind::cluster:
        return make_slot_table(client);
      case PlaceKind::sentinels:
        break;
    }
    return std::make_unique<sentinel::MasterFinder>(
        sentinel::FinderOptions{.sentinels = sentinels_,
                                .groups = groups_->sentinels->watch.size(),
                                .timeout = place_->sentinel_timeout,
                                .subscribe = place_->subscribe});
  }

 private:
  RedisNodeOptions options_of(const NodeSpec& node) const {
    const NodeSettings& own = settings_of(node);
    RedisNodeOptions options{.persistence = own.persistence, .memory = own.memory};
    ReplicationOptions& part = options.replication;
    part.master = id_of(own.replica_of);
    for (const NodeSpec& other : deployment().nodes) {
      if (settings_of(other).replica_of == node.name) part.replicas.push_back(id_of(other.name));
      if (const Duration lag = settings_of(other).replication_lag; lag > Duration(0)) part.lags[id_of(other.name)] = lag;
    }
    part.in_group = part.master || !part.replicas.empty() || own.min_replicas_to_write > 0;
    part.priority = static_cast<std::int32_t>(own.priority);
    part.min_replicas_to_write = own.min_replicas_to_write;
    part.min_replicas_max_lag = own.min_replicas_max_lag / 1s;
    options.cluster = cluster_;
    return options;
  }

  /// The masters share the slots in the order of the file.
  void share_slots() {
    cluster_.node_timeout = groups_->cluster->node_timeout;
    cluster_.require_full_coverage = groups_->cluster->require_full_coverage;
    std::vector<std::size_t> masters;
    for (const NodeSpec& node : deployment().nodes) {
      const std::string& master = settings_of(node).replica_of;
      if (master.empty()) masters.push_back(cluster_.members.size());
      cluster_.members.push_back(
          {.id = ProcessId(static_cast<std::uint32_t>(cluster_.members.size() + 1)), .master = id_of(master)});
    }
    for (std::size_t i = 0; i < masters.size(); ++i) {
      const SlotRange share = share_of(i, masters.size());
      cluster_.members[masters[i]].first_slot = share.first;
      cluster_.members[masters[i]].last_slot = share.last;
    }
  }

  std::unique_ptr<Router> make_slot_table(const std::string& client) {
    SlotTableOptions slot_table{.redirections = static_cast<unsigned>(place_->redirections), .names = &world().trace()};
    slot_table.owners.resize(slots);
    for (const ClusterOptions::Member& member : cluster_.members) {
      slot_table.nodes.push_back(NodeId(member.id.value));
      for (unsigned slot = member.first_slot; !member.master && slot <= member.last_slot; ++slot)
        slot_table.owners[slot] = NodeId(member.id.value);
    }
    slot_table.slots.resize(world().trace().resource_count() + 1);
    for (std::uint32_t key = 1; key < slot_table.slots.size(); ++key)
      slot_table.slots[key] = static_cast<std::uint16_t>(slot_of(world().trace().name_of(Resource(key))));
    return std::make_unique<SlotTable>(std::move(slot_table), world().choices().stream("client/" + client + "/route"));
  }

  const GroupSettings* groups_;
  const PlaceSettings* place_;
  ClusterOptions cluster_;  // without members: no cluster
  std::vector<NodeId> sentinels_;
  std::vector<sentinel::SentinelService*> sentinel_services_;
};

std::vector<FurtherServers> further(const Deployment& deployment) {
  const std::optional<SentinelsSettings>& sentinels = deployment.whole.as<GroupSettings>().sentinels;
  if (!sentinels) return {};
  return {{.key = "sentinels",
           .role = Role::monitor,
           .names = sentinels->names,
           .site = sentinels->site,
           .clock = sentinels->clock}};
}

double events_per_second(const Deployment& deployment) {
  double total = 0;
  const auto nodes = static_cast<double>(deployment.nodes.size());
  if (const auto& groups = deployment.whole.as<GroupSettings>(); groups.sentinels) {
    // Each second a sentinel looks around some fifteen times, and pings or asks every node and every other sentinel.
    const auto sentinels = static_cast<double>(groups.sentinels->names.size());
    total += sentinels * (15 + 4 * nodes + 4 * sentinels);
  }
  for (const NodeSpec& node : deployment.nodes) {
    const NodeSettings& own = settings_of(node);
    if (own.persistence.mode != PersistenceOptions::Mode::none || own.memory.bytes != 0) total += 10;
  }
  return total;
}

std::string_view original(const NodeSpec& node) { return settings_of(node).replica_of; }

constexpr Setup setups[] = {
    {.servers = Servers::one, .text = "single-node Redis", .scenario = R"({"nodes": {"names": ["redis"]}})", .first = "redis"},
    {.servers = Servers::replica,
     .text = "Redis with a replica and 3 sentinels",
     .scenario = R"({"nodes": {"names": ["master", "replica"], "replica_of": "master"}, "sentinels": {"quorum": 2},
                     "algorithm": {"place": "sentinels"}})",
     .first = "master",
     .ready = 3s,
     .quick_failover = R"({"sentinels": {"down_after": "1s"}})",
     .failover_limit = "This is for Sentinel's default down-after-milliseconds of 30 s; less can add duplicates."},
    {.servers = Servers::five,
     .text = "5 independent Redis nodes",
     .scenario = R"({"nodes": {"count": 5, "prefix": "redis-"}})",
     .first = "redis-1"},
    {.servers = Servers::three,
     .text = "3 independent Redis nodes",
     .scenario = R"({"nodes": {"count": 3, "prefix": "redis-"}})",
     .first = "redis-1"}};

}  // namespace

const LockService& lock_service() {
  static const LockService service{.name = "redis",
                                    .text = "Redis: single nodes, replicas with Sentinel, or a cluster",
                                    .words = &words,
                                    .node = &node_settings,
                                    .whole = &group_settings,
                                    .access = &place_settings,
                                    .install = make_installation<RedisInstallation>,
                                    .setups = setups,
                                    .faults = own_faults(),
                                    .check = check,
                                    .further = further,
                                    .events_per_second = events_per_second,
                                    .original = original};
  return service;
}

}  // namespace lockstep::redis
