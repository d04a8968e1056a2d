// WAITAOF: whether a client's writes are in the fsynced AOF of this node, and of how many replicas.
// Source: redis/redis 7.2, src/replication.c (waitaofCommand, processClientsWaitingReplicas).
#pragma once

#include <cstdint>
#include <vector>

#include "sim/kernel/task.hpp"
#include "sim/model/request.hpp"

namespace lockstep {

class Server;

namespace redis {

class Data;
class Persistence;
class Replication;

class AofWaits {
 public:
  struct Demand {
    bool local = false;
    std::int64_t replicas = 0;
    std::uint64_t writes = 0;  ///< Data::writes() at the time of the command
    std::int64_t offset = 0;   ///< in the replication stream, after the client's last write
  };
  struct Counts {
    bool local = false;
    std::int64_t replicas = 0;

    bool meet(const Demand& demand) const { return (local || !demand.local) && replicas >= demand.replicas; }
  };
  /// Either may be null.
  static Counts count(const Persistence* disk, const Replication* replication, const Demand& demand);

  AofWaits(const Data& data, const Persistence* disk, Replication* replication)
      : data_(&data), disk_(disk), replication_(replication) {}

  /// The typed request: see wait_aof() in requests.hpp.
  Reply wait(Server& server, const Request& request, ProcessId client, MessageId message);
  /// After an fsync, or a replica's acknowledgement.
  void serve();
  /// After any other typed request of this client.
  void note_connection(ProcessId client) {
    if (is_connected_.size() <= client.value) is_connected_.resize(client.value + 1);
    is_connected_[client.value] = true;
  }
  /// A restart.
  void forget() {
    waiting_.clear();
    is_connected_.clear();
  }

 private:
  struct Waiting {
    MessageId message{};
    Demand demand;
  };

  Reply reply_to(const Demand& demand) const;
  Task<void> time_out(MessageId message, Duration timeout);

  const Data* data_;
  const Persistence* disk_;
  Replication* replication_;
  Server* server_ = nullptr;
  std::vector<Waiting> waiting_;
  std::vector<bool> is_connected_;  // by process
};

}  // namespace redis
}  // namespace lockstep
