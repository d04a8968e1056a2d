// The rules between the settings of Redis: groups of masters and replicas, sentinels, clusters, and what locks and faults
// want of them.
#include <algorithm>
#include <map>
#include <set>

#include "sim/services/redis/cluster/slots.hpp"
#include "sim/services/redis/faults.hpp"
#include "sim/services/redis/lock_service.hpp"
#include "sim/services/redis/settings.hpp"

namespace lockstep::redis {
namespace {

std::string quoted_name(std::string_view name) { return '"' + std::string(name) + '"'; }

/// No node replicates itself or a replica.
void check_groups(const std::vector<NodeSpec>& nodes, Complaints& complaints) {
  std::map<std::string, const NodeSpec*> by_name;
  for (const NodeSpec& node : nodes) by_name[node.name] = &node;
  for (const NodeSpec& node : nodes) {
    const std::string& master_name = settings_of(node).replica_of;
    const auto master = by_name.find(master_name);
    if (master == by_name.end()) continue;
    if (master_name == node.name)
      complaints.complain("/nodes", "makes " + quoted_name(node.name) + " a replica of itself");
    else if (!settings_of(*master->second).replica_of.empty())
      complaints.complain("/nodes", "makes " + quoted_name(node.name) + " a replica of " + quoted_name(master_name) +
                                        ", which is a replica itself");
  }
}

std::map<std::string, std::int64_t> replicas_by_master(const std::vector<NodeSpec>& nodes) {
  std::map<std::string, std::int64_t> replicas;
  for (const NodeSpec& node : nodes)
    if (!settings_of(node).replica_of.empty()) ++replicas[settings_of(node).replica_of];
  return replicas;
}

void check_lag(const std::vector<NodeSpec>& nodes, Complaints& complaints) {
  const auto lags = [](const NodeSpec& node) { return settings_of(node).replication_lag > Duration(0); };
  const auto is_lagging_replica = [&](const NodeSpec& node) { return lags(node) && !settings_of(node).replica_of.empty(); };
  if (std::any_of(nodes.begin(), nodes.end(), lags) && std::none_of(nodes.begin(), nodes.end(), is_lagging_replica))
    complaints.complain("/nodes", "gives \"replication_lag\" to no replica: set it on a node that has \"replica_of\"");
}

void check_sentinels(SentinelsSettings& sentinels, const std::vector<NodeSpec>& nodes, Complaints& complaints) {
  const std::size_t count = sentinels.names.size();
  if (sentinels.quorum == 0) sentinels.quorum = count / 2 + 1;
  if (sentinels.quorum > count && count > 0)
    complaints.expected("/sentinels/quorum", "at most the number of sentinels (" + std::to_string(count) + ")");

  std::vector<std::string> masters;  // in the order of the file
  const std::map<std::string, std::int64_t> replicas = replicas_by_master(nodes);
  for (const NodeSpec& node : nodes)
    if (replicas.find(node.name) != replicas.end()) masters.push_back(node.name);
  if (sentinels.watch.empty()) {
    sentinels.watch = masters;
    if (masters.empty())
      complaints.complain("/sentinels", "has no master to monitor: no node is a replica (\"replica_of\" in /nodes)");
    return;
  }
  std::set<std::string> seen;
  for (std::size_t i = 0; i < sentinels.watch.size(); ++i) {
    const std::string pointer = "/sentinels/watch/" + std::to_string(i);
    if (complaints.one_of(pointer, "the name of a master that has replicas", masters) &&
        !seen.insert(sentinels.watch[i]).second)
      complaints.expected(pointer, "each master once", quoted_name(sentinels.watch[i]) + " again");
  }
}

void check_place(const PlaceSettings& place, const GroupSettings& groups, Complaints& complaints) {
  const std::string pointer = "/algorithm/place";
  if (place.kind == PlaceKind::sentinels && !groups.sentinels)
    complaints.complain(pointer, "needs sentinels: describe them in /sentinels");
  if (place.kind == PlaceKind::cluster && !groups.cluster)
    complaints.complain(pointer, "needs a cluster: describe it in /cluster");
  if (place.kind == PlaceKind::nodes && groups.cluster)
    complaints.complain(pointer, "does not work with /cluster: its nodes serve only their own slots", "cluster");
}

/// Replicas that must confirm a grant (WAIT): more than a master has can never do it.
void check_confirmations(std::int64_t wanted, const std::vector<NodeSpec>& nodes, Complaints& complaints) {
  std::int64_t most = 0;
  for (const auto& [master, count] : replicas_by_master(nodes)) most = std::max(most, count);
  if (wanted <= most) return;
  complaints.complain("/algorithm/wait",
                      most == 0 ? "would never grant the lock: no node is a replica (\"replica_of\" in /nodes)"
                                : "would never grant the lock: it needs " + std::to_string(wanted) +
                                      " replicas to acknowledge it, and no master has more than " + std::to_string(most));
}

void check_aof(const Demands& demands, const std::vector<NodeSpec>& nodes, Complaints& complaints) {
  const auto fsyncs = [](const NodeSpec& node) {
    const PersistenceOptions& disk = settings_of(node).persistence;
    return disk.mode == PersistenceOptions::Mode::aof && disk.fsync != PersistenceOptions::Fsync::no;
  };
  const auto masters = std::count_if(nodes.begin(), nodes.end(), [&](const NodeSpec& node) {
    return settings_of(node).replica_of.empty() && fsyncs(node);
  });
  const std::string setting = " \"persistence\" with the mode \"aof\", and an \"fsync\" other than \"no\"";
  if (demands.needs_aof && masters == 0)
    complaints.complain("/algorithm/waitaof", "would never grant the lock: no master has" + setting);
  else if (demands.aof_replicas > std::count_if(nodes.begin(), nodes.end(), fsyncs) - masters)
    complaints.complain("/algorithm/waitaof", "would never grant the lock: too few replicas have" + setting);
}

/// The master that has the lock's slot at the start.
std::string owner_of_slot(const std::string& lock, const std::vector<NodeSpec>& nodes) {
  std::vector<std::string> masters;
  for (const NodeSpec& node : nodes)
    if (settings_of(node).replica_of.empty()) masters.push_back(node.name);
  const unsigned slot = slot_of(lock);
  for (std::size_t i = 0; i < masters.size(); ++i)
    if (share_of(i, masters.size()).has(slot)) return masters[i];
  return "";
}

void check_move(const Demands::FaultOnNodes& fault, const Demands& demands, const Deployment& deployment,
                Complaints& complaints) {
  if (!deployment.whole.as<GroupSettings>().cluster)
    complaints.complain(fault.pointer + "/move_slot", "needs a \"cluster\": only Redis Cluster has hash slots");
  if (fault.nodes.empty()) return;
  const std::string& to = fault.nodes.front();
  for (const NodeSpec& node : deployment.nodes)
    if (node.name == to && !settings_of(node).replica_of.empty())
      return complaints.expected(fault.pointer + "/to", "a master",
                                 quoted_name(to) + ", a replica of " + quoted_name(settings_of(node).replica_of));
  // A slot that only one fault moves is with its first owner until then.
  const auto moves_it = [&](const Demands::FaultOnNodes& other) {
    return other.kind == move_slot && slot_of(other.lock) == slot_of(fault.lock);
  };
  if (std::count_if(demands.faults.begin(), demands.faults.end(), moves_it) == 1 &&
      owner_of_slot(fault.lock, deployment.nodes) == to)
    complaints.complain(fault.pointer + "/to",
                        "has no effect: the slot of " + quoted_name(fault.lock) + " is on " + quoted_name(to) + " from the start");
}

void check_fill(const Demands::FaultOnNodes& fault, const std::vector<NodeSpec>& nodes, Complaints& complaints) {
  for (const NodeSpec& node : nodes) {
    const bool is_meant = std::find(fault.nodes.begin(), fault.nodes.end(), node.name) != fault.nodes.end();
    if (settings_of(node).memory.bytes != 0 || !is_meant) continue;
    return complaints.complain(fault.pointer + "/cache_fill",
                               "has no effect on " + quoted_name(node.name) + ", which has no \"maxmemory\"");
  }
}

}  // namespace

void check(Deployment& deployment, const Demands& demands, Complaints& complaints) {
  check_groups(deployment.nodes, complaints);
  check_lag(deployment.nodes, complaints);
  if (deployment.whole.as<GroupSettings>().sentinels) {
    auto& groups = *static_cast<GroupSettings*>(deployment.whole.edit());
    check_sentinels(*groups.sentinels, deployment.nodes, complaints);
    if (groups.cluster)
      complaints.complain("/cluster", "contradicts \"sentinels\": Redis Cluster has its own failover");
  }
  // A cluster's nodes answer only for their own slots, so clients have to know them, unless the file says otherwise.
  if (!demands.says_place && deployment.whole.as<GroupSettings>().cluster)
    static_cast<PlaceSettings*>(deployment.access.edit())->kind = PlaceKind::cluster;
  check_place(deployment.access.as<PlaceSettings>(), deployment.whole.as<GroupSettings>(), complaints);
  check_confirmations(demands.confirmations, deployment.nodes, complaints);
  check_aof(demands, deployment.nodes, complaints);
  for (const Demands::FaultOnNodes& fault : demands.faults) {
    if (fault.kind == move_slot) check_move(fault, demands, deployment, complaints);
    if (fault.kind == cache_fill) check_fill(fault, deployment.nodes, complaints);
  }
}

}  // namespace lockstep::redis
