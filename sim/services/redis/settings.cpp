#include "sim/services/redis/settings.hpp"

#include "sim/service/settings.hpp"

namespace lockstep::redis {
namespace {

// --- the disk of a node ---

constexpr Word persistence_modes[] = {{"none", "no persistence: the node restarts empty"},
                                      {"rdb", "snapshots, at save points"},
                                      {"aof", "append-only file: every write is logged before its reply"}};
constexpr Word fsync_modes[] = {{"always", "before each reply: the server waits for the disk"},
                                {"everysec", "in the background, about once a second"},
                                {"no", "left to the kernel, after about 30 s"}};

bool writes_file(const PersistenceOptions& disk) { return disk.mode == PersistenceOptions::Mode::aof; }
bool saves(const PersistenceOptions& disk) { return disk.mode == PersistenceOptions::Mode::rdb; }
bool has_disk(const PersistenceOptions& disk) { return disk.mode != PersistenceOptions::Mode::none; }
constexpr std::string_view not_in_mode = "has no effect with \"mode\": \"{mode}\"";

constexpr Setting save_point_rows[] = {
    setting<&SavePoint::after>("after", "time since the last snapshot, in whole seconds on the wall clock")
        .or_zero().required("the time since the last snapshot"),
    setting<&SavePoint::changes>("changes", "minimum number of changes")
        .from(1, 1'000'000'000'000).required("the number of changes since the last snapshot"),
};
constexpr ObjectSettings save_point_settings =
    describes<SavePoint>("save_point", "When a snapshot is written", save_point_rows)
        .expecting("an object such as {\"after\": \"60s\", \"changes\": 100}");

constexpr Setting persistence_rows[] = {
    setting<&PersistenceOptions::mode>("mode", "the persistence mode").one_of(persistence_modes).required(),
    setting<&PersistenceOptions::fsync>("fsync", "aof: the fsync policy (appendfsync)")
        .one_of(fsync_modes).only_if<&writes_file>(not_in_mode),
    setting<&PersistenceOptions::fsync_time>("fsync_time", "aof: duration of an fsync")
        .only_if<&writes_file>(not_in_mode),
    setting<&PersistenceOptions::save>("save", "rdb: when a snapshot is written; [] for never")
        .of(save_point_settings).from(0, 16).expecting("an array such as [{\"after\": \"60s\", \"changes\": 100}]")
        .by_default("3600 s and 1, 300 s and 100, 60 s and 10000").only_if<&saves>(not_in_mode),
    setting<&PersistenceOptions::save_time>("save_time", "rdb: time to write a snapshot")
        .only_if<&saves>(not_in_mode),
    setting<&PersistenceOptions::load_time>("load_time", "time to load the data after a restart; meanwhile commands "
                                                         "are rejected (LOADING)")
        .only_if<&has_disk>(not_in_mode),
};
constexpr ObjectSettings persistence_settings =
    describes<PersistenceOptions>("persistence", "Persistence of a Redis node", persistence_rows)
        .expecting("an object such as {\"mode\": \"aof\", \"fsync\": \"everysec\"}")
        .say("{mode}[ fsync {fsync} ({fsync_time})]");

// --- its memory ---

constexpr Word memory_policies[] = {
    {"noeviction", "no eviction: commands that need memory are rejected (OOM)"},
    {"allkeys-lru", "the least recently used key"},
    {"volatile-lru", "the least recently used key with a TTL"},
    {"allkeys-lfu", "the least frequently used key"},
    {"volatile-lfu", "the least frequently used key with a TTL"},
    {"allkeys-random", "a random key"},
    {"volatile-random", "a random key with a TTL"},
    {"volatile-ttl", "the key closest to expiry"}};
constexpr std::int64_t largest_memory = std::int64_t{256} << 20;

constexpr Setting memory_rows[] = {
    setting<&MemoryOptions::bytes>("bytes", "the limit; an empty server uses 914592 bytes")
        .from(1, largest_memory).required("the limit in bytes"),
    setting<&MemoryOptions::policy>("policy", "the eviction policy").one_of(memory_policies),
    setting<&MemoryOptions::samples>("samples", "number of keys sampled per eviction").from(1, 64),
};
constexpr ObjectSettings memory_settings =
    describes<MemoryOptions>("memory", "Memory limit and eviction of a Redis node", memory_rows)
        .expecting("an object such as {\"bytes\": 2000000, \"policy\": \"allkeys-lru\"}")
        .say("{bytes} bytes {policy}");

// --- a node ---

constexpr std::int64_t most_nodes = 1'000;

constexpr Setting node_rows[] = {
    setting<&NodeSettings::persistence>("persistence", "what it persists to disk, and so what survives a crash")
        .of(persistence_settings).by_default("none").quiet().say("{persistence}"),
    setting<&NodeSettings::memory>("maxmemory", "memory limit and eviction policy")
        .of(memory_settings).by_default("no limit").quiet(),
    setting<&NodeSettings::replica_of>("replica_of", "the master that it replicates; set on /nodes, it applies to "
                                                     "all other nodes")
        .naming(NameOf::node).quiet().say("replica of {replica_of}"),
    setting<&NodeSettings::replication_lag>(
        "replication_lag", "as a replica: how long each write waits in its master's memory before it is sent. A master "
                           "that crashes or loses power loses those writes, unlike messages on a slow link")
        .or_zero().quiet().say("replication lag {replication_lag}"),
    setting<&NodeSettings::priority>("priority", "replica priority: the lowest is promoted first; 0 is never promoted")
        .from(0, 1'000'000).quiet(),
    setting<&NodeSettings::min_replicas_to_write>(
        "min_replicas_to_write", "a master rejects writes (NOREPLICAS) if fewer replicas than this are within "
                                 "the maximum lag")
        .from(0, most_nodes).quiet()
        .say("min_replicas_to_write {min_replicas_to_write}, min_replicas_max_lag {min_replicas_max_lag}"),
    setting<&NodeSettings::min_replicas_max_lag>("min_replicas_max_lag",
                                                 "maximum time since a replica's last acknowledgement, in whole seconds")
        .in_whole_seconds().unsaid(),
};

// --- sentinels and clusters ---

constexpr Setting sentinels_rows[] = {
    Setting("count", ValueType::whole, "number of sentinels").from(1, 100).by_default("3"),
    Setting("prefix", ValueType::text, "prefix of the numbered sentinel names: s1, s2, ...")
        .by_default("\"s\""),
    setting<&SentinelsSettings::names>("names", "explicit sentinel names, instead of a prefix")
        .numbered("s", 3, 100, "sentinels").unsaid(),
    setting<&SentinelsSettings::quorum>("quorum", "number of sentinels that must agree that a master is down (ODOWN) "
                                                  "before a failover")
        .from(1, 100).by_default("a majority"),
    setting<&SentinelsSettings::down_after>("down_after", "time without a reply, on the sentinel's wall clock, after "
                                                          "which a node is considered down (SDOWN)"),
    setting<&SentinelsSettings::failover_timeout>("failover_timeout", "time limit of a failover; it is retried after "
                                                                      "twice this time"),
    setting<&SentinelsSettings::parallel_syncs>("parallel_syncs", "number of replicas that are reconfigured for the "
                                                                  "new master at once")
        .from(1, most_nodes),
    setting<&SentinelsSettings::watch>("watch", "the masters that they monitor")
        .expecting("an array of masters").by_default("all that have replicas").unsaid(),
    included<&SentinelsSettings::clock>(clock_settings),
    setting<&SentinelsSettings::site>("site", "the network site that hosts them")
        .naming(NameOf::site).quiet().say("in {site}"),
};
constexpr ObjectSettings sentinels_settings =
    describes<SentinelsSettings>("sentinels", "The Redis Sentinels", sentinels_rows)
        .expecting("an object such as {\"count\": 3, \"quorum\": 2}").say("{names} watch {watch}: {...}");

constexpr Setting cluster_rows[] = {
    setting<&ClusterSettings::node_timeout>("node_timeout", "time without a reply after which a node is suspected "
                                                            "(PFAIL), and an isolated master stops serving"),
    setting<&ClusterSettings::require_full_coverage>("require_full_coverage",
                                                     "all nodes stop serving when a slot has no working master")
        .say("requires full coverage", "does not require full coverage"),
};
constexpr ObjectSettings cluster_settings =
    describes<ClusterSettings>("cluster", "A Redis Cluster of all nodes", cluster_rows)
        .expecting("an object such as {\"node_timeout\": \"15s\"}");

constexpr Setting group_rows[] = {
    setting<&GroupSettings::sentinels>("sentinels", "Redis Sentinels, which promote a replica when its master is down")
        .of(sentinels_settings),
    setting<&GroupSettings::cluster>("cluster", "makes all nodes one Redis Cluster; its masters share the slots")
        .of(cluster_settings),
};

// --- where the keys of locks live ---

constexpr Word places[] = {
    {"nodes", "fixed nodes: the first one, or independent ones for Redlock"},
    {"sentinels", "one or more master-replica groups; clients discover the master through Sentinel"},
    {"cluster", "Redis Cluster: the key's hash slot determines the node"}};

bool on_nodes(const PlaceSettings& place) { return place.kind == PlaceKind::nodes; }
bool on_sentinels(const PlaceSettings& place) { return place.kind == PlaceKind::sentinels; }
bool on_cluster(const PlaceSettings& place) { return place.kind == PlaceKind::cluster; }
constexpr std::string_view not_there = "has no effect with \"kind\": \"{kind}\"";

constexpr Setting place_rows[] = {
    setting<&PlaceSettings::kind>("kind", "fixed nodes, Sentinel or Cluster").one_of(places),
    setting<&PlaceSettings::nodes>("nodes", "nodes: the nodes to use; most locks use only the first, Redlock uses all")
        .naming(NameOf::node).expecting("an array of nodes").by_default("all except replicas")
        .only_if<&on_nodes>(not_there),
    setting<&PlaceSettings::sentinel_timeout>("sentinel_timeout",
                                              "sentinels: the client's request timeout per sentinel")
        .only_if<&on_sentinels>(not_there),
    setting<&PlaceSettings::subscribe>("subscribe", "sentinels: clients switch master as soon as a sentinel announces "
                                                    "it; otherwise only after an error or timeout")
        .only_if<&on_sentinels>(not_there),
    setting<&PlaceSettings::redirections>("redirections",
                                          "cluster: maximum MOVED and ASK redirections per request")
        .from(0, 1'000).only_if<&on_cluster>(not_there),
};

}  // namespace

constexpr ObjectSettings node_settings = describes<NodeSettings>("redis_node", "Redis node settings", node_rows);
constexpr ObjectSettings group_settings = describes<GroupSettings>("redis_groups", "Groups of Redis nodes", group_rows);
constexpr ObjectSettings place_settings =
    describes<PlaceSettings>("place", "The deployment: how a client finds the node that has a key", place_rows)
        .expecting("\"sentinels\", or an object such as {\"nodes\": [\"n1\"]}")
        .or_short_for(ObjectSettings::Short::first)
        .say("{kind}[ {nodes}][ with sentinel_timeout {sentinel_timeout}][ and subscriptions{?subscribe}]"
             "[ with at most {redirections} redirections]");

}  // namespace lockstep::redis
