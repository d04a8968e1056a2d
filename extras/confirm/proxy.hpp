// A TCP proxy for each link between a worker and a server. What it reads travels as a message through the world's
// network, so delays, stalls, losses and partitions, with their retransmission backoff, are those of a simulation.
#pragma once

#include <deque>
#include <list>
#include <map>
#include <memory>

#include "extras/confirm/lock_names.hpp"
#include "extras/confirm/pacer.hpp"

namespace lockstep::confirm {

class Proxy final : private Endpoint {
 public:
  /// One life of a client, and one node.
  struct Link {
    ProcessId client;
    std::uint32_t life = 0;
    ProcessId node;
  };

  Proxy(Pacer& pacer, World& world, std::vector<NamedLock> locks, Duration retransmission_timeout);
  ~Proxy() override;

  /// Called with a client whose request is about to leave.
  std::function<void(ProcessId)> on_written;
  /// Called with a request when the server has answered it, before the answer leaves.
  std::function<void(MessageId)> on_executed;

  /// Returns the address for the worker.
  std::string add(const Link& link);
  /// Follows the pauses, crashes and partitions of the world. Before a process is resumed, it gets what has arrived.
  void saw(const Fact& fact);
  /// The real server takes connections, there.
  void server_is_ready(ProcessId node, const Tcp::endpoint& address);
  /// Whether it keeps back what this paused process has written.
  bool holds_output_of(ProcessId process) const;
  void poll();

  /// Whose connection a server sees at this port; nobody if it is none of the proxy's.
  ProcessId client_at(std::uint16_t port) const;
  /// Whether any worker has written to a server through it since time zero.
  bool has_carried_requests() const { return has_carried_requests_; }

 private:
  struct Listener;
  struct Connection;
  using ConnectionPtr = std::shared_ptr<Connection>;
  enum Side : std::uint8_t { client_side, server_side };
  struct Host {
    bool is_paused = false, is_down = false, is_powerless = false;
    Tcp::endpoint address{};
  };
  /// Bytes on their way from one side to the other; none: the end of the connection.
  struct Chunk {
    std::string bytes;
    MessageId id{};
    Resource lock{};
    MessageId answers{};
  };

  void update(Listener& listener);
  void accept(Listener& listener);
  void read(const ConnectionPtr& connection, Side from);
  void take(const ConnectionPtr& connection, Side from, std::string bytes);
  void send(const ConnectionPtr& connection, Side from, Chunk chunk);
  void write(const ConnectionPtr& connection, Side to, const Chunk& chunk);
  void receive(MessageHandle handle) override;
  void connection_failed(MessageHandle handle) override;
  void resume(ProcessId process);
  bool is_in_run(const Link& link) const;

  Pacer& pacer_;
  World& world_;
  std::vector<NamedLock> locks_;
  Duration retransmission_timeout_;
  std::list<Listener> listeners_;
  std::vector<ConnectionPtr> connections_;
  std::map<ConnectionIndex, std::pair<ConnectionPtr, Side>> senders_;
  std::map<ProcessId, Host> hosts_;
  std::map<std::pair<ProcessId, ProcessId>, bool> is_cut_;
  std::map<std::uint16_t, ProcessId> clients_by_port_;
  bool has_carried_requests_ = false;
};

}  // namespace lockstep::confirm
