// A server of a ZooKeeper ensemble: sessions, connections and watches of its clients, and the nodes that all servers have.
//
//   a request   member.cpp      a read is answered from the server's own nodes, a write goes through Broadcast
//   the order   broadcast.hpp   who leads, and which write is executed next
//   the write   member.cpp, apply(): on every server; the one that the client is connected to answers it
//   the nodes   lock_nodes.hpp, data_tree.hpp
//
// The leader alone ends a session. A follower tells it with each ping of which sessions it has heard, and goes on answering
// its clients while it waits for a leader that it cannot reach: they see nodes that are long gone for everybody else.
//
// What was written survives a restart: ZooKeeper has it on its disk before it answers.
#pragma once

#include <map>
#include <set>
#include <vector>

#include "sim/model/recorder.hpp"
#include "sim/model/service.hpp"
#include "sim/services/zookeeper/broadcast.hpp"
#include "sim/services/zookeeper/calls.hpp"
#include "sim/services/zookeeper/lock_nodes.hpp"
#include "sim/services/zookeeper/sessions.hpp"

namespace lockstep::zookeeper {

class Member : public Service, private Executor, private EventReceiver {
 public:
  /// `servers`: see Broadcast. `losses`: one counter for all members, which keeps session ids unique.
  Member(Recorder& recorder, ProcessId self, std::vector<ProcessId> servers, const ServerSettings& settings,
         std::shared_ptr<std::int64_t> losses = std::make_shared<std::int64_t>());

  Reply execute(const Request& request, ProcessId client, MessageId message, WallTime started) override;
  OperationSet reads() const override { return op::reads; }
  void started(Server& server) override;
  void receive(ProcessId from, const ServerMessage& message) override { broadcast_.receive(from, message); }
  void crashed(Ending how) override;
  bool has_disk() const override { return true; }
  void lose_memory() override;

  bool leads() const override { return broadcast_.leads(); }
  const DataTree& tree() const { return state_.tree; }

 private:
  /// Of a client to this server.
  struct Connection {
    SessionId session = no_session;  // none: it has no connection
    MessageId began{};               // its connect request: earlier ones came over a connection that is closed
    MessageId awaits_end{};
    bool was_heard = false;  // since this follower told its leader
  };
  struct Waiting {  // for the event of a watch
    ProcessId client;
    MessageId request;
  };

  Reply apply(const Transaction& write) override;
  Reply open_session(const Transaction& write);
  Reply end_session(const Transaction& write);
  const State& state() const override { return state_; }
  void take(const State& state) override;
  void begins_to_serve() override;
  void ends_serving() override;
  void half_tick() override;
  void report_sessions(std::vector<SessionId>& sessions) override;
  void hear_of_sessions(const std::vector<SessionId>& sessions) override;
  void happened(Watcher watcher, EventType type, std::string_view path) override;

  Connection& connection_of(ProcessId client);
  bool hears_of(Connection& connection);
  void disconnect(ProcessId client);
  void tell_events();
  MonotonicTime now() const;

  void record_change(Resource lock, const Transaction& write);
  const DataTree::Node* first_node_of(Resource lock);
  void record_queue(Resource lock, const DataTree::Node* first) const;
  void record_changes();

  Recorder* recorder_;
  ProcessId self_;
  std::shared_ptr<std::int64_t> losses_;
  Server* server_ = nullptr;
  State state_;
  Watches watches_;
  LockNodes nodes_;
  Calls calls_;
  Sessions sessions_;  // as the leader
  Broadcast broadcast_;
  std::vector<Connection> connections_;  // by client
  std::vector<Waiting> waiting_;
  std::vector<MessageId> events_;  // to be told when the present write is over: whose watch they are of

  // For the trace alone: the node with which each lock is held.
  struct Record {
    Zxid created = 0;  // 0: there is none
    std::uint64_t token = 0;
  };
  std::map<Resource, Record> records_;
  std::set<Resource> held_;  // those whose record has been created
};

}  // namespace lockstep::zookeeper
