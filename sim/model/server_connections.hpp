// Carries messages over the network: from any process to any other, on a connection of their own per direction.
//
// Such a connection is always TCP, also where clients send datagrams: in order, delayed by losses, reset when one
// end crashes. Delays and losses are drawn from the streams of the link, "link/n1-n2/delay"; those of
// its handshake's answer from "link/n2-n1/handshake/delay".
#pragma once

#include <map>
#include <memory>
#include <set>
#include <utility>
#include <vector>

#include "sim/model/network.hpp"
#include "sim/model/server_message.hpp"

namespace lockstep {

class ServerConnections : public Endpoint {
 public:
  explicit ServerConnections(Network& network) : network_(&network) {}

  /// From now on messages to this process are handed to `receiver`.
  void attach(ProcessId process, ServerMessageReceiver* receiver);

  void send(ProcessId from, ProcessId to, std::unique_ptr<ServerMessage> message);
  /// The sender gives its connection up and will open another: what has not got through by now never will.
  void reopen(ProcessId from, ProcessId to);
  /// The same, for a connection that also carries the answers of `to`. It is opened with the timeouts of a SYN.
  void reconnect(ProcessId from, ProcessId to);
  bool is_retransmitting(ProcessId from, ProcessId to) const;

  void receive(MessageHandle handle) override;
  void connection_failed(MessageHandle handle) override;
  void reached_closed_socket(MessageHandle handle) override;

 private:
  std::unique_ptr<ServerMessage> take(MessageHandle handle);

  Network* network_;
  std::vector<ServerMessageReceiver*> receivers_;                                  // by process number
  std::map<std::pair<ProcessId, ProcessId>, ConnectionIndex> connections_;
  std::vector<std::unique_ptr<ServerMessage>> payloads_;                              // by message handle
  std::set<std::pair<ProcessId, ProcessId>> reconnecting_;  // until the first message arrives
  std::set<std::pair<ProcessId, ProcessId>> unacknowledged_;  // TCP's answer to their last message was lost
};

}  // namespace lockstep
