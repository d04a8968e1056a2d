// What Redis nodes say to each other about replication, and what a sentinel says to a node.
// Source: redis/redis 7.0, src/replication.c; redis.io, Redis replication protocol (PSYNC, REPLCONF ACK, GETACK).
#pragma once

#include <memory>
#include <vector>

#include "sim/model/server_message.hpp"
#include "sim/model/request.hpp"
#include "sim/services/redis/operations.hpp"
#include "sim/services/redis/replication/stream.hpp"

namespace lockstep::redis {

/// One connection of one replica to a master, numbered by the replica; what belongs to an older one is ignored.
using Link = std::uint64_t;

/// PSYNC: a replica asks for the stream `id` from `offset` on.
struct ReplicaHello : ServerMessageOf<op::replica_hello> {
  Link link = 0;
  ReplicationId id = 0;
  std::int64_t offset = 0;
};

/// A master's answer, in one or two parts.
struct ReplicaSync : ServerMessageOf<op::replica_sync> {
  enum class Way : std::uint8_t {
    begins,   ///< FULLRESYNC: the data will come
    partial,  ///< CONTINUE: what was missing is in `pieces`
    full      ///< the data themselves
  };
  Way how{};
  Link link = 0;
  ReplicationId id = 0;
  std::int64_t offset = 0;  ///< where the stream stands with this
  std::vector<std::shared_ptr<const Piece>> pieces;
  std::shared_ptr<const Snapshot> data;
};

struct Replicate : ServerMessageOf<op::replicate> {
  Link link = 0;
  std::shared_ptr<const Piece> piece;
};

struct ReplicaAck : ServerMessageOf<op::replica_ack> {
  Link link = 0;
  std::int64_t offset = 0;
  std::int64_t fsynced = -1;  ///< FACK: so much of the stream is in its fsynced AOF
  bool shares_connection() const override { return true; }
};

struct ReplicaGetAck : ServerMessageOf<op::replica_get_ack> {
  Link link = 0;
};

/// One end has closed the connection, or does not know it.
struct LinkClosed : ServerMessageOf<op::link_closed> {
  Link link = 0;
};

// Between a sentinel and a node.

struct Ping : ServerMessageOf<op::ping> {};

struct Pong : ServerMessageOf<op::pong> {
  ReplyError error = ReplyError::none;  ///< loading, busy, master_down: it is there all the same
};

struct InfoRequest : ServerMessageOf<op::info_request> {};

/// What a sentinel reads in a node's INFO.
struct InfoReport : ServerMessageOf<op::info_report> {
  bool is_master = false;
  ProcessId master{};           ///< of a replica
  bool link_up = false;         ///< of a replica: in step with its master
  Duration link_down_for{0};    ///< of a replica that is not
  std::int64_t offset = 0;      ///< in its stream
  std::int32_t priority = 100;  ///< smaller is promoted first, 0 never
  std::vector<ProcessId> replicas;  ///< of a master: those that are connected
};

/// REPLICAOF, or REPLICAOF NO ONE; remembered over restarts as CONFIG REWRITE does.
struct ReplicaOf : ServerMessageOf<op::replica_of> {
  ProcessId master{};         ///< none: be a master
  bool close_clients = true;  ///< CLIENT KILL TYPE normal afterwards
};

}  // namespace lockstep::redis
