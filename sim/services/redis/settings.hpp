// What a scenario can say about Redis: on each node, of sentinels and clusters, and how clients find the node for a lock.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/services/redis/node_options.hpp"
#include "sim/service/deployment.hpp"

namespace lockstep::redis {

/// Beside what every server has.
struct NodeSettings {
  PersistenceOptions persistence;
  MemoryOptions memory;
  std::string replica_of;                  ///< the node that it copies; empty: it is a master
  std::int64_t priority = 100;             ///< smaller is promoted first, 0 never
  std::int64_t min_replicas_to_write = 0;
  Duration min_replicas_max_lag = 10s;     ///< whole seconds
  Duration replication_lag{0};             ///< as a replica: so long its master's stream waits before it is sent
};
inline const NodeSettings& settings_of(const NodeSpec& node) { return node.own.as<NodeSettings>(); }

/// {"sentinels": {"names": ["s1", "s2", "s3"], "quorum": 2, "down_after": "5s"}}: who replaces masters that are down.
struct SentinelsSettings {
  std::vector<std::string> names;
  std::string site;
  ClockSpec clock;
  std::size_t quorum = 0;  ///< 0: not said, and then a majority
  Duration down_after = 30s;
  Duration failover_timeout = 180s;
  std::size_t parallel_syncs = 1;
  std::vector<std::string> watch;  ///< masters, each of a group; none: not said, and then all
};

/// {"cluster": {"node_timeout": "15s"}}: all nodes are one Redis Cluster; its masters share the slots in their order.
struct ClusterSettings {
  Duration node_timeout = 15s;
  bool require_full_coverage = true;
};

/// The keys beside /nodes.
struct GroupSettings {
  std::optional<SentinelsSettings> sentinels;
  std::optional<ClusterSettings> cluster;
};

/// Where the keys of the locks live; how they lock is the algorithm's business.
enum class PlaceKind : std::uint8_t {
  nodes,      ///< fixed nodes: one for most locks, independent ones for Redlock
  sentinels,  ///< groups of a master and replicas that sentinels watch
  cluster,    ///< a Redis Cluster
};

struct PlaceSettings {
  PlaceKind kind = PlaceKind::nodes;
  std::vector<std::string> nodes;      ///< nodes: which; empty: all that are no replicas
  Duration sentinel_timeout = 500ms;   ///< sentinels: how long a client waits for one of them
  bool subscribe = false;              ///< sentinels: change over when they do, not only after an error
  std::int64_t redirections = 16;      ///< cluster: MOVED and ASK followed for one request
};

extern const ObjectSettings node_settings;   ///< of NodeSettings
extern const ObjectSettings group_settings;  ///< of GroupSettings
extern const ObjectSettings place_settings;  ///< of PlaceSettings

}  // namespace lockstep::redis
