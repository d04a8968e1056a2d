// One Redis master behind two doors: typed requests, the operations that lock algorithms use most, and
// `execute(argv)`, everything else as a client would send it. Both act on the same data through the same effects.
//
// Expiry follows the server, not our taste: a relative TTL becomes an absolute wall-clock millisecond when
// the command starts, time stands still for the rest of the command, and a read treats the key as gone when
// now > deadline. So stepping the wall clock forward ends leases early, and a read in the very millisecond
// of expiry still finds the key. A plain SET, GETSET and DEL drop the TTL; INCR keeps it; EXPIRE with a
// time in the past deletes.
// Source: redis/redis 7.0, src/t_string.c, src/expire.c, src/db.c.
//
// What few stories need is kept out of the way of all others: a node with a disk (persistence.hpp), a memory limit
// (memory_limit.hpp) or a part in a group (replication/, cluster/) goes a longer way for each command.
#pragma once

#include <memory>
#include <span>
#include <string>
#include <string_view>

#include "sim/model/recorder.hpp"
#include "sim/model/service.hpp"
#include "sim/services/redis/argv_door.hpp"
#include "sim/services/redis/cluster/cluster.hpp"
#include "sim/services/redis/data.hpp"
#include "sim/services/redis/node_options.hpp"
#include "sim/services/redis/operations.hpp"
#include "sim/services/redis/pressure.hpp"
#include "sim/services/redis/replication/replication.hpp"

namespace lockstep {

class Choices;

namespace redis {
class Engine;
struct RespReply;
class AofWaits;
class MemoryLimit;
class Persistence;
class Connection;
}  // namespace redis

/// What is configured on one node.
struct RedisNodeOptions {
  PersistenceOptions persistence;
  MemoryOptions memory;
  ReplicationOptions replication;
  ClusterOptions cluster;
};

class RedisNode : public Service {
 public:
  RedisNode(Recorder& recorder, ProcessId self);
  /// `prefix`: of the names of its random streams, such as "server/n1".
  RedisNode(Recorder& recorder, ProcessId self, const RedisNodeOptions& options, Choices& choices,
            const std::string& prefix);
  ~RedisNode() override;

  /// The typed door. A value of the wrong type answers "no", as an error would tell the client.
  Reply execute(const Request& request, ProcessId client, MessageId message, WallTime started) override;
  OperationSet reads() const override { return redis::op::reads; }
  void lose_memory() override;
  std::optional<WallTime> next_deadline(WallTime now) override;
  void started(Server& server) override;
  void receive(ProcessId from, const ServerMessage& message) override;
  void crashed(Ending how) override;
  bool awaits(ProcessId from, const ServerMessage& message) const override;
  bool has_disk() const override { return persistence_ != nullptr; }
  void load() override;
  bool leads() const override;
  bool delays_shutdown() override;
  bool commits_first() const override;
  Duration commit() override;
  void committed() override;

  // Faults of its own: see faults.hpp.
  /// An operator has the slot of this key moved here from its present owner, which takes `length` beyond the transfer.
  void take_slot(Resource key, Duration length);
  /// An operator's DEL of this lock's key, whatever its prefix; without one, FLUSHALL.
  void delete_keys(Resource key);
  /// Other users begin to write, until they end.
  void begin_pressure(const redis::Pressure& pressure);
  void end_pressure();

  /// The argv door: see redis::Engine. These three are in the library of argv/.
  redis::Connection& connect(ProcessId client);
  redis::RespReply execute(redis::Connection& session, std::span<const std::string_view> argv, WallTime started);
  redis::Engine& engine();

  redis::Data& data() { return data_; }
  /// nullptr: without a limit.
  redis::MemoryLimit* memory() { return memory_.get(); }
  /// nullptr: a node by itself.
  redis::Replication* replication() { return replication_.get(); }
  redis::Cluster* cluster() { return cluster_.get(); }

 private:
  Reply perform(const Request& request, ProcessId client, MessageId message, WallTime started);
  [[gnu::noinline]] Reply carry_out(const Request& request, Record& record, ProcessId client, UnixMs now);
  [[gnu::noinline]] Reply execute_with_care(Request request, ProcessId client, MessageId message, WallTime started);
  Reply refusal_of(const Request& request, ProcessId client, UnixMs now);
  bool takes_writes();
  void after_message(ProcessId from);
  void serve_aof_waits();
  bool would_write(const Request& request, UnixMs now);

  redis::Data data_;
  std::unique_ptr<redis::Persistence> persistence_;  // nullptr: none
  std::unique_ptr<redis::MemoryLimit> memory_;
  std::unique_ptr<redis::Replication> replication_;
  std::unique_ptr<redis::Cluster> cluster_;
  std::unique_ptr<redis::AofWaits> aof_waits_;  // with a disk or replicas
  bool with_care_ = false;  // one of them is there
  redis::LibraryDoor& library_door();
  [[gnu::noinline]] Reply execute_text(const Request& request, ProcessId client, MessageId message, WallTime started);

  Server* server_ = nullptr;
  std::unique_ptr<redis::ArgvDoor> argv_;  // made when it is first used
  std::unique_ptr<redis::LibraryDoor> libraries_;  // likewise
  std::unique_ptr<redis::LibraryDoor> connections_;  // likewise, for commands that come as payloads
};

}  // namespace lockstep
