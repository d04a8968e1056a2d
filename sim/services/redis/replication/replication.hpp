// One node's part in a group: a master that sends its stream to replicas, or a replica that follows a master.
//
// Asynchronous: a write is answered before any replica has it. A replica takes no writes (READONLY), hides keys that
// have run out by its own wall clock, and removes them when its master says so. It acknowledges once a second and
// when asked (GETACK). After a lost connection it asks for the stream from where it stands; the master goes on from
// there when the history is the same and its backlog reaches so far, and sends everything anew otherwise, five
// seconds later (repl-diskless-sync-delay). What the replica had and its master does not is gone then.
//
// A promoted replica keeps the old history as its second one, so that its former peers can go on; an old master that
// has written on alone is beyond that point and is overwritten.
//
// What is meant for a lagging replica waits in the master's output buffer. That is the process's memory: it is not sent
// during a pause, and is gone after a crash.
//
// The group of the start is taken to be in step at time zero.
//
// Left out: the RDB transfer's length, output buffer limits, chained replicas' own resynchronization ids, PING/AUTH
// and REPLCONF before PSYNC, PUBLISH in the stream, SWAPDB.
// Source: redis/redis 7.0, src/replication.c (replicationCron, masterTryPartialResync, replicationSetMaster,
// replicationUnsetMaster, refreshGoodSlavesCount, waitCommand, processClientsWaitingReplicas).
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/kernel/choices.hpp"
#include "sim/kernel/task.hpp"
#include "sim/model/process.hpp"
#include "sim/model/recorder.hpp"
#include "sim/services/redis/data.hpp"
#include "sim/services/redis/replication/messages.hpp"
#include "sim/services/redis/replication/stream.hpp"

namespace lockstep {

class Server;

struct ReplicationOptions {
  bool in_group = false;             ///< it has a part in a group at all
  ProcessId master{};                ///< that it replicates at the start; none: a master
  std::vector<ProcessId> replicas;   ///< of a master at the start
  std::int32_t priority = 100;       ///< replica-priority
  std::int64_t min_replicas_to_write = 0;
  std::int64_t min_replicas_max_lag = 10;  ///< in whole seconds
  std::map<ProcessId, Duration> lags{};    ///< of the nodes that lag when they are its replicas
};

namespace redis {

class ArgvDoor;
class Persistence;

class Replication : public Data::Observer {
 public:
  static constexpr Duration timeout = 60s;          // repl-timeout
  static constexpr Duration ping_period = 10s;      // repl-ping-replica-period
  static constexpr Duration full_sync_delay = 5s;   // repl-diskless-sync-delay
  static constexpr Duration shutdown_timeout = 10s;  // shutdown-timeout

  /// `phase` draws when in each tenth of a second the cron runs.
  Replication(Data& data, Recorder& recorder, ProcessId self, const ReplicationOptions& options, Stream phase);

  // What befalls the node.
  void started(Server& server);
  void crashed(Ending how);
  /// SIGTERM: whether it first waits until each replica has acknowledged the whole stream.
  bool delays_shutdown();
  bool is_shutting_down() const { return shutdown_at_.has_value(); }
  /// Its disk, if it has one.
  void keep_on(const Persistence* disk) { disk_ = disk; }
  /// Its memory is gone.
  void forget();
  /// False when the message is no business of this.
  bool receive(ProcessId from, const ServerMessage& message);

  // For commands.
  bool is_replica() const { return static_cast<bool>(master_); }
  ProcessId master() const { return master_; }
  /// What a write command gets instead of its execution, or ReplyError::none.
  ReplyError refuses_writes() const;
  /// After each command: its effects go to the replicas, and the client's WAIT will wait for them.
  void command_done(ProcessId client);
  /// WAIT through the typed door: request.token replicas, request.argument milliseconds (0: for ever).
  Reply wait(const Request& request, ProcessId client, MessageId message, UnixMs now);
  /// How many replicas have the stream up to there.
  std::int64_t count_acknowledged(std::int64_t offset) const;
  /// How many have it in their fsynced AOF.
  std::int64_t count_fsynced(std::int64_t offset) const;
  /// The offset after this client's last command.
  std::int64_t written_by(ProcessId client) const { return client.value < written_.size() ? written_[client.value] : 0; }
  void ask_for_acks();
  /// Sessions of this door may WAIT as well.
  void serve(ArgvDoor* argv) { argv_ = argv; }
  /// REPLICAOF; no id stands for NO ONE.
  void follow(ProcessId master);
  void close_clients();

  // For INFO and ROLE.
  struct ReplicaState {
    enum class State : std::uint8_t { waiting, online };
    ProcessId id{};
    Link link = 0;
    State state{};
    std::int64_t acknowledged = 0;
    std::int64_t acknowledged_second = 0;  // by the master's wall clock
    MonotonicTime heard{};
    MonotonicTime asked{};                 // for everything anew
    std::int64_t fsynced = -1;
  };
  const std::vector<ReplicaState>& replicas() const { return replicas_; }
  std::int64_t offset() const { return offset_; }
  ReplicationId id() const { return id_; }
  ReplicationId second_id() const { return second_id_; }
  std::int64_t second_offset() const { return second_offset_; }
  std::int64_t backlog_length() const { return backlog_.length(); }
  bool link_up() const { return link_state_ == LinkState::connected; }
  bool synchronizes() const { return link_state_ == LinkState::transfer; }
  std::int32_t priority() const { return options_.priority; }
  std::int64_t min_replicas_to_write() const { return options_.min_replicas_to_write; }
  std::int64_t good_replicas() const { return good_replicas_; }
  /// -1 s, as in INFO, if it has not been up since the node started or was a master.
  Duration link_down_for() const;
  /// Since a replica last heard of its master; for ever if it has not.
  Duration data_age() const;
  ProcessId self() const { return self_; }
  /// A node by its name, or none; and the address that clients are told, such as "n2:6379".
  ProcessId find_node(std::string_view name) const;
  std::string_view name_of(ProcessId node) const;
  std::string address_of(ProcessId node) const { return std::string(name_of(node)) + ":6379"; }

 private:
  enum class LinkState : std::uint8_t { none, handshake, transfer, connected };
  struct Waiting {
    MessageId message{};
    std::int64_t replicas = 0;
    std::int64_t offset = 0;
    UnixMs until = 0;  // zero: for ever
  };

  void changed(Resource key, const Record& record) override;
  Task<void> cron();
  void tick();
  void once_a_second();
  UnixMs now_ms() const;
  std::int64_t now_second() const { return now_ms() / 1000; }
  MonotonicTime now() const;
  ReplicationId new_id();
  void record_role();

  // As a master: master_side.cpp.
  void flush();
  void append(std::shared_ptr<const Piece> piece);
  /// Sends a part of the stream, after the replica's lag.
  void feed(ProcessId replica, std::unique_ptr<ServerMessage> message);
  Task<void> send_oldest_after(Duration lag, ProcessId replica);
  void hear_hello(ProcessId from, const ReplicaHello& hello);
  void send_everything(ReplicaState& replica);
  void hear_ack(ProcessId from, const ReplicaAck& ack);
  void drop_replica(std::size_t at, bool tell);
  void drop_all_replicas();
  ReplicaState* replica_of(ProcessId from, Link link);
  void count_good_replicas();
  std::int64_t acknowledged(ProcessId client) const;
  void serve_waiting();
  void end_all_waits();
  bool are_replicas_in_sync() const;

  // As a replica: replica_side.cpp.
  void ask_master();
  void hear_sync(ProcessId from, const ReplicaSync& sync);
  void hear_stream(ProcessId from, const Replicate& message);
  void apply(const std::shared_ptr<const Piece>& piece);
  void load(const Snapshot& data);
  void lose_link();
  void acknowledge();
  std::int64_t fsynced_offset();
  void hear_closed(ProcessId from, const LinkClosed& closed);

  void tell(ProcessId to, std::unique_ptr<ServerMessage> message);
  void report(ProcessId to);

  Data* data_;
  Recorder* recorder_;
  ProcessId self_;
  ReplicationOptions options_;
  Stream phase_;
  Server* server_ = nullptr;
  ArgvDoor* argv_ = nullptr;  // when it is in use

  ProcessId master_{};
  bool ever_started_ = false;
  std::uint32_t ids_ = 0, links_ = 0;

  // The stream.
  ReplicationId id_ = 0, second_id_ = 0;
  std::int64_t offset_ = 0, second_offset_ = -1;
  Backlog backlog_;
  std::vector<Resource> dirty_;  // keys that changed since the last piece
  std::vector<bool> is_dirty_;   // by key number
  bool applying_ = false;        // what changes now came through the stream

  // A master.
  std::vector<ReplicaState> replicas_;
  std::map<ProcessId, std::deque<std::unique_ptr<ServerMessage>>> unsent_;  // by lagging replica
  std::vector<ProcessId> watchers_;  // sentinels that have pinged it: connections that end with it
  std::int64_t good_replicas_ = 0;
  std::vector<std::int64_t> written_;  // by client: the offset after its last command
  std::vector<Waiting> waiting_;
  int ticks_ = 0;
  std::int64_t seconds_ = 0;
  std::optional<UnixMs> shutdown_at_;

  // A replica.
  LinkState link_state_ = LinkState::none;
  Link link_ = 0;
  MonotonicTime heard_{};      // from the master
  std::optional<MonotonicTime> down_since_;  // nothing: its link has never been up
  MonotonicTime asked_{};                    // for the stream
  const Persistence* disk_ = nullptr;
  std::deque<std::pair<std::uint64_t, std::int64_t>> unsynced_;  // Data::writes() at each offset that its AOF may lack
  std::int64_t fsynced_ = -1;
};

}  // namespace redis
}  // namespace lockstep
