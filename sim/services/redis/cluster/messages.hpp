// What the nodes of a cluster say to each other on the cluster bus.
// Source: redis/redis 7.0, src/cluster.h (clusterMsg).
#pragma once

#include <vector>

#include "sim/model/server_message.hpp"
#include "sim/services/redis/cluster/slots.hpp"
#include "sim/services/redis/keyspace.hpp"
#include "sim/services/redis/operations.hpp"

namespace lockstep::redis {

/// What every message of the bus says about its sender, and whom the sender finds failing.
struct BusHeader {
  std::uint64_t current_epoch = 0;
  std::uint64_t config_epoch = 0;  ///< of the sender, or of its master
  bool is_master = false;
  ProcessId master{};           ///< of a replica
  std::vector<SlotRange> owned; ///< of the sender, or of its master
  std::int64_t offset = 0;      ///< in the replication stream
  std::vector<ProcessId> failing;  ///< PFAIL or FAIL in its eyes: the gossip that matters
};

struct ClusterPing : ServerMessageOf<op::cluster_ping> {
  BusHeader header;
  bool is_after_restart = false;
};
struct ClusterPong : ServerMessageOf<op::cluster_pong> {
  BusHeader header;
  bool answers = false;  ///< a PING; otherwise it is news for everybody
};
struct ClusterFail : ServerMessageOf<op::cluster_fail> {
  BusHeader header;
  ProcessId failed{};
};
/// FAILOVER_AUTH_REQUEST: the header's epoch is the election's.
struct VoteRequest : ServerMessageOf<op::vote_request> {
  BusHeader header;
};
struct Vote : ServerMessageOf<op::vote> {
  BusHeader header;
};
/// These slots have another owner by now.
struct ClusterUpdate : ServerMessageOf<op::cluster_update> {
  BusHeader header;
  ProcessId owner{};
  std::uint64_t config_epoch = 0;
  std::vector<SlotRange> owned;
};

// A slot moves to another master: see resharding.cpp.

/// CLUSTER SETSLOT IMPORTING, by an operator's word.
struct ImportSlot : ServerMessageOf<op::import_slot> {
  unsigned slot = 0;
  Duration length{};
};
/// CLUSTER SETSLOT MIGRATING.
struct OpenSlot : ServerMessageOf<op::open_slot> {
  unsigned slot = 0;
  ProcessId to{};
  Duration length{};       ///< so long other keys follow after those that are known here
  std::uint64_t move = 0;  ///< of the sender's moves, when it reminds itself
};
/// MIGRATE ... KEYS.
struct MigrateKeys : ServerMessageOf<op::migrate> {
  struct Key {
    Resource key{};
    StoredValue value;
    UnixMs left = 0;  ///< of its time to live; zero: it has none
  };
  std::uint64_t number = 0;  ///< of the sender's migrations
  unsigned slot = 0;
  std::vector<Key> keys;
};
struct KeysMigrated : ServerMessageOf<op::migrated> {
  std::uint64_t number = 0;  ///< that of the MIGRATE; 0: of none, the connection is closed
  bool done = false;  ///< otherwise it refuses (a key is there already, it is no master any more), or it dies
};
/// CLUSTER SETSLOT NODE: to the new owner, which then tells the old one.
struct AssignSlot : ServerMessageOf<op::assign_slot> {
  unsigned slot = 0;
  ProcessId owner{};
};

}  // namespace lockstep::redis
